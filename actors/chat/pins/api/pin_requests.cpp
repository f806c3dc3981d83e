#include "actors/chat/pins/api/pin_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"

namespace jindou::actors::http {

namespace {

channel_key read_channel_of_pins(json_fields& x) {
  auto res = read_channel_of_user(x);
  x.refuse_if(is_command_channel(res.id), "commands cannot be pinned");
  return res;
}

} // namespace

command::pin_put parse_pin(json_fields& x) {
  command::pin_put res;
  res.channel = read_channel_of_pins(x);
  res.message_id = static_cast<message_id>(x.id("message_id"));
  x.refuse_if(res.message_id == 0, "message_id must not be 0");
  res.pinned = read_setting(x, "pinned").value_or(true);
  return res;
}

pins_request parse_pins(json_fields& x) {
  pins_request res{x.user("login_uid"), read_channel_of_pins(x)};
  res.brief = read_preview_form(x, res.login_uid);
  return res;
}

} // namespace jindou::actors::http
