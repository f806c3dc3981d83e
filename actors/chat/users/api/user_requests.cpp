#include "actors/chat/users/api/user_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/device_tokens.hpp"
#include "messages/limits.hpp"

namespace jindou::actors::http {

user_token_request parse_user_token(json_fields& x) {
  user_token_request out;
  out.uid = x.name("uid");
  out.token = x.text("token", limits::wire_string_bytes_max);
  out.device_flag
    = static_cast<std::uint8_t>(x.number("device_flag", 0, UINT8_MAX));
  out.level = x.number("device_level", 0, UINT8_MAX) == 1 ? device_level::master
                                                          : device_level::slave;
  out.end_push = x.flag("end_push");
  out.device_id = read_device_id(x);
  x.refuse_if(is_blank(out.uid), "uid must not be empty");
  x.refuse_if(out.token.empty(), "token must not be empty");
  x.refuse_if(has_special_characters(out.uid),
              "uid must not contain @, # or &");
  x.refuse_if(!is_speakable(out.uid),
              "uid must not contain control characters, nor end in ____cmd");
  x.refuse_if(out.uid == well_known::system_uid,
              "the system account has no token");
  return out;
}

device_quit_request parse_device_quit(json_fields& x) {
  device_quit_request out;
  out.uid = parse_uid(x);
  out.device_id = read_device_id(x);
  out.session_id = static_cast<std::uint64_t>(x.id("session_id"));
  x.refuse_if(!out.device_id.empty() && out.session_id != 0,
              "device_id and session_id exclude each other");
  const auto flag = x.number("device_flag", -1, UINT8_MAX);
  // With the default 0, the logout of a lost browser would succeed and miss it.
  const auto names_one = out.session_id != 0 || !out.device_id.empty();
  if (flag >= 0 && (!names_one || x.optional_flag("device_flag")))
    out.device_flag = static_cast<std::uint8_t>(flag);
  out.reason = x.text("reason", logout_reason_bytes_max);
  if (const auto code = x.number("reason_code", 0, UINT8_MAX); code != 0)
    out.why = static_cast<wire::reason>(code);
  return out;
}

} // namespace jindou::actors::http
