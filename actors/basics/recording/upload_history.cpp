#include "actors/basics/recording/upload_history.hpp"

#include "actors/basics/recording/user_history.hpp"
#include "messages/chat/files/file_keys.hpp"

namespace jindou::actors {

namespace {

/// The label of any other call begins with a slash.
constexpr std::string_view failed_transfer_label = "PUT /files";

} // namespace

void record_failed_transfer(user_history& to, std::string_view key,
                            std::uint16_t status, std::string_view cause) {
  const auto name = '#' + std::string{key.substr(0, key.find('/'))};
  history_event x;
  x.kind = history_kind::call_rejected;
  x.cause = cause;
  x.code = status;
  x.uid = name;
  x.label = failed_transfer_label;
  to.record(x);
}

std::string transfers_name_of(std::string_view uid) {
  return '#' + user_hash_of(uid);
}

bool is_failed_transfer(const history_event& x) {
  return x.kind == history_kind::call_rejected
         && x.label == failed_transfer_label;
}

bool is_rejected_upload(const history_event& x) {
  return is_failed_transfer(x)
         || (x.kind == history_kind::call_rejected
             && (x.label.starts_with("/file/upload")
                 || x.label.starts_with("/file/forward")));
}

} // namespace jindou::actors
