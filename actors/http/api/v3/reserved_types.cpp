#include "actors/http/api/v3/reserved_types.hpp"

#include "actors/http/api/steps.hpp"
#include "actors/http/server/query.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/policy/closed_chat.hpp"
#include "messages/system/numbers.hpp"

#include <functional>

namespace jindou::actors::http {

namespace {

/// It causes no fault in `x`, so that the call's own parser words the error.
std::uint64_t channel_type_in(const json_fields& x) {
  for (const auto& one : x.members())
    if (one.name == "channel_type")
      return one.size;
  return 0;
}

waiting<result<std::uint64_t>> read_type_of_call(http_call& call) {
  const auto& request = call.request;
  if (request.method == "GET") {
    const auto text = query_value(request.query, "channel_type").value_or("");
    co_return parse_number<std::uint64_t>(text).value_or(0);
  }
  if (request.body.size() <= small_body_bytes_max)
    co_return channel_type_in(call.fields.emplace(request.body));
  std::function work{[body = std::string{request.body}] {
    return channel_type_in(json_fields{body});
  }};
  const auto res = co_await compute_aside(call, std::move(work));
  call.renew_deadline();
  co_return res;
}

} // namespace

waiting<result<void, api_error>> need_no_reserved_type(http_call& call) {
  const auto type = co_await read_type_of_call(call);
  if (!type)
    co_return error_of(errc::busy);
  if (policy::of_channel_type(*type, *call.options.config) != errc::none)
    co_return invalid_request("the channel types 12 (agent group) and 13 "
                              "(thread) are not supported: use a group");
  co_return result<void, api_error>{};
}

} // namespace jindou::actors::http
