#include "actors/http/api/v3/history/read_checks.hpp"

#include "messages/dialects.hpp"

#include <cstddef>

namespace jindou::actors::http {

namespace {

constexpr std::size_t v3_selectors_max = 128;

bool has_v3_read_checks(const http_call& call) {
  return call.caller.is_manager()
         && has_rule(*call.options.config, dialect_rule::reads_have_v3_checks);
}

} // namespace

result<void, api_error> check_as_v3(const http_call& call, sync_request& x) {
  if (!has_v3_read_checks(call))
    return {};
  if (is_blank(x.login_uid))
    return invalid_request("login_uid must not be empty");
  if (x.limit == 0)
    x.limit = v3_page_rows;
  return {};
}

result<void, api_error> check_as_v3(const http_call& call,
                                    const wanted_messages& x) {
  if (!has_v3_read_checks(call))
    return {};
  if (is_blank(x.login_uid))
    return invalid_request("login_uid must not be empty");
  const auto count = x.ids.size() + x.seqs.size() + x.client_msg_nos.size();
  if (count == 0 || count > v3_selectors_max)
    return invalid_request("message_ids, message_seqs and client_msg_nos must "
                           "name 1 to 128 messages together");
  return {};
}

} // namespace jindou::actors::http
