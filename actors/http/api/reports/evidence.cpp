#include "actors/http/api/reports/evidence.hpp"

#include "actors/http/api/json/message_json.hpp"
#include "actors/node_api/reports/report_rows.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/files/payload_keys.hpp"

#include <algorithm>
#include <string_view>

namespace jindou::actors::http {

namespace {

/// Limits the reads for one message. It is above the number of managed keys
/// that a message can have.
constexpr std::size_t named_keys_max = 256;

std::string_view beginning_of_payload(std::string_view all, std::size_t most) {
  if (all.size() <= most)
    return all;
  // A character of UTF-8 has up to three bytes of the form 10xxxxxx.
  auto size = most;
  while (size + 3 > most && (static_cast<unsigned char>(all[size]) >> 6) == 2)
    --size;
  return all.substr(0, size);
}

} // namespace

copied_message copy_as_evidence(const stored_message& x,
                                std::size_t payload_bytes_max) {
  const auto payload = x.deleted ? std::string_view{} : x.body.payload;
  return {std::string{shown_sender(x)},
          x.body.message_id,
          x.seq,
          x.time,
          std::string{beginning_of_payload(payload, payload_bytes_max)},
          x.deleted,
          payload.size() > payload_bytes_max};
}

std::vector<std::string> named_file_keys(const stored_message& x) {
  return file_keys_in(x.deleted ? std::string_view{} : x.body.payload,
                      named_keys_max);
}

std::vector<std::string> evidence_keys(std::vector<std::string> named,
                                       const std::set<std::string>& known) {
  std::erase_if(named, [&known](const auto& x) { return !known.contains(x); });
  // Anybody can invent an older key of the chat, but not a hold.
  std::ranges::stable_partition(named, is_managed_key);
  named.resize(std::min(named.size(), files_per_message_max));
  return named;
}

} // namespace jindou::actors::http
