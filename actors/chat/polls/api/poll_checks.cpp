#include "actors/chat/polls/api/poll_checks.hpp"

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/dialects.hpp"
#include "messages/text/has_bytes.hpp"

#include <cstdint>
#include <string>

namespace jindou::actors::http {

namespace {

/// Many encoders write `null` for a member that is not set.
bool is_meant_as_poll(std::string_view payload) {
  if (!has_bytes(payload, R"("poll")"))
    return false;
  json_fields x{payload, json_fields::on_conflict::take_last};
  const auto poll = x.json("poll", SIZE_MAX);
  return !poll.empty() && poll != "null" && x.json("type", SIZE_MAX) == "1";
}

} // namespace

result<void, api_error> check_poll(const http_call& call,
                                   const send_request& request) {
  using namespace command::append_flags;
  if (has_rule(*call.options.config, dialect_rule::invalid_poll_is_text)
      || !is_meant_as_poll(request.payload))
    return {};
  command::append_message x;
  x.flags |= request.flags.no_persist ? no_persist : 0;
  x.flags |= request.flags.sync_once ? sync_once : 0;
  x.setting = request.setting;
  x.payload = request.payload;
  if (const auto rule = broken_poll_rule(x); !rule.empty())
    return invalid_request("the poll is invalid: " + std::string{rule});
  return {};
}

} // namespace jindou::actors::http
