#include "actors/pools/user/logins/login.hpp"

#include "actors/pools/user/user_rejections.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "actors/sessions/rules/login_rules.hpp"
#include "actors/sessions/stored_token.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/guests.hpp"

namespace jindou::actors {

login login_of(user_state* self, const user_delivery_ptr& from) {
  login res;
  res.self = self;
  res.from = from;
  res.request = &std::get<connect_request>(from->content.events.front());
  return res;
}

static errc authenticate_manager(const user_services& services,
                                 std::string_view token) {
  if (!services.manager_token.empty()
      && device_policy::same_secret(token, services.manager_token))
    return errc::none;
  if (services.tokens && !services.tokens->current())
    return errc::unavailable;
  return services.tokens && !services.tokens->name_of(token).empty()
           ? errc::none
           : errc::auth_failed;
}

errc authenticate(const user_services& services,
                  const wire::connect_frame& frame, const user_view& view,
                  session_identity& who) {
  who.level = device_level::slave;
  if (is_guest(frame.uid)) // Only a JWT names its groups.
    return errc::auth_failed;
  if (frame.uid == services.config->http.manager_uid) {
    if (auto e = authenticate_manager(services, frame.token); e != errc::none)
      return e;
  } else if (services.config->auth.token_auth_on
             && services.is_visitor(frame.uid)) {
    if (!admits_visitor(view, frame.device_id, frame.token))
      return errc::auth_failed;
    who.without_token = is_open_visitor(view);
  } else if (services.config->auth.token_auth_on) {
    const auto level = check_login_token(view, frame.device_id, frame.token);
    if (!level)
      return level.error();
    who.level = *level;
  }
  if ((view.channel_flags & command::channel_flags::ban) != 0)
    return errc::banned;
  return errc::none;
}

shared_bytes connack_for(const user_services& services,
                         const connect_request& request, session& to,
                         errc verdict, const wire::key_agreement& keys) {
  auto& frame = request.frame;
  wire::connack_frame ack;
  auto version = negotiated(frame.version);
  ack.has_server_version = frame.version > 3;
  ack.server_version
    = ack.has_server_version || request.json_rpc ? version : std::uint8_t{0};
  ack.reason = static_cast<std::uint8_t>(wire::reason_of(verdict));
  if (verdict == errc::none) {
    // Wraps for a client whose clock is anything: it only echoes what came.
    ack.time_diff = static_cast<std::int64_t>(
      static_cast<std::uint64_t>(services.now_ms())
      - static_cast<std::uint64_t>(frame.client_timestamp));
    if (request.json_rpc && request.v3_forms && frame.client_timestamp == 0)
      ack.time_diff = 0;
    ack.server_key = keys.server_key;
    ack.salt = keys.salt;
  }
  ack.node_id = services.node;
  auto ws = to.transport().websocket;
  return request.json_rpc
           ? encoded_text(to.take_request(0), ws, ack, request.v3_forms)
           : encoded_frame(version, ws, ack);
}

void refuse_login(const user_services& services, const login& x, errc why) {
  services.stats->add(counter::logins_refused);
  record_rejected_login(services, x, why);
  auto& to = *x.from->content.from;
  to.refuse(why, refused_in_silence(why, x.request->json_rpc)
                   ? shared_bytes{}
                   : connack_for(services, *x.request, to, why, {}));
  // Such a login has waited for the identity provider, and not for the node.
  if (x.jwt_rejection && is_about_key(*x.jwt_rejection))
    return services.logins.ended(0, steady_ns());
  services.logins.ended(x.from->arrived_ns(), steady_ns(), 1,
                        is_fault(why) ? 1 : 0);
}

} // namespace jindou::actors
