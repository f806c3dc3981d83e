#include "actors/sessions/session_events.hpp"

#include "actors/sessions/close_texts.hpp"
#include "actors/sessions/rules/login_rules.hpp"

#include <array>
#include <string>

namespace jindou::actors {

history_event session_event(const session& from, history_kind kind,
                            std::string_view cause) {
  history_event res;
  res.kind = kind;
  res.cause = cause;
  const std::string_view address = from.transport().remote_address;
  res.address = address.substr(0, address.rfind(':'));
  if (const auto who = from.identity()) {
    res.uid = who->uid;
    res.device_id = who->device_id;
    res.device_flag = who->device_flag;
  }
  return res;
}

history_event rejected_login_event(const session& from, std::string_view uid,
                                   errc why, bool json_rpc) {
  auto res
    = session_event(from, history_kind::login_rejected, cause_of_error(why));
  res.uid = uid;
  if (!refused_in_silence(why, json_rpc))
    res.code = static_cast<std::uint8_t>(wire::reason_of(why));
  return res;
}

history_event rejected_send_event(const session& from,
                                  const wire::send_frame& frame, message_id id,
                                  errc why) {
  auto res
    = session_event(from, history_kind::send_rejected, cause_of_error(why));
  res.id = id;
  res.code = static_cast<std::uint8_t>(wire::reason_of(why));
  res.channel_type = frame.channel_type;
  res.target = frame.channel_id;
  res.label = frame.client_msg_no;
  return res;
}

std::string_view cause_of_error(errc why) {
  switch (why) {
  case errc::auth_failed: // Callers that have checked a token know more.
    return "invalid_name";
  case errc::banned:
    return "user_banned";
  case errc::denied:
    return "on_deny_list";
  case errc::not_allowed:
    return "not_on_allow_list";
  case errc::not_subscribed:
    return "not_a_member";
  case errc::malformed:
  case errc::invalid_argument:
    return "invalid_request";
  case errc::stopping:
    return "node_stopping";
  case errc::unknown:
    return "timeout";
  case errc::lost:
  case errc::not_leader:
  case errc::corrupt:
  case errc::disk_failed:
    return "unavailable";
  default:
    return to_string(why);
  }
}

std::string_view cause_of_ruling(ruling why) {
  return why.cause == rejection_cause::none ? cause_of_error(why.error)
                                            : to_string(why.cause);
}

std::string_view cause_of_jwt(jwt::rejection why) {
  using enum jwt::rejection;
  if (why == banned || why == busy || why == store_unavailable)
    return cause_of_error(jwt::errc_of(why));
  if (why == too_many_failures)
    return jwt::name_of(why);
  static const auto names = [] {
    std::array<std::string, jwt::rejection_count> res;
    for (std::size_t i = 0; i < res.size(); ++i)
      res[i].append("jwt_").append(name_of(static_cast<jwt::rejection>(i)));
    return res;
  }();
  return names[static_cast<std::size_t>(why)];
}

std::string_view cause_of_token(const user_view& user, std::string_view token) {
  if (token.empty())
    return "no_token";
  if (user.is_revoked_device)
    return "logged_out";
  // A visitor may use the shared token of any flag.
  if (!user.tokens.empty() || !user.device_tokens.empty())
    return "wrong_token";
  if (!user.asked_device)
    return user.exists ? "wrong_device_flag" : "unknown_user";
  return user.asked_device->token.empty() ? "logged_out" : "wrong_token";
}

std::string_view cause_of_close(wire::reason why, std::string_view text,
                                std::chrono::milliseconds linger) {
  if (why == wire::reason::ban)
    return "user_banned";
  if (text == close_texts::other_device)
    return "other_device";
  if (text == close_texts::token_replaced)
    return "token_replaced";
  if (why != wire::reason::unknown)
    return "kicked";
  for (const auto x : {close_texts::node_isolated, close_texts::push_lost,
                       close_texts::jwt_revoked, close_texts::node_stopping})
    if (text == x)
      return x;
  // Only `kick_for_login` has a delay without a DISCONNECT.
  return linger.count() > 0 ? "same_device" : "closed_by_node";
}

} // namespace jindou::actors
