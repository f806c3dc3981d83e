#include "actors/pools/user/logins/user_jwt.hpp"

#include "actors/pools/user/user.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/policy/guests.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <random>
#include <utility>

namespace jindou::actors {

namespace {

std::string_view client_ip_of(const login& x) {
  return ip_of(*x.from->content.from);
}

step reject_jwt(jwt::verifier& by, login& x, jwt::rejection why) {
  x.jwt_rejection = why;
  return step::stop(errc_of(by.reject(why, client_ip_of(x))));
}

/// Returns the time of the steady clock at which the connection is closed.
std::int64_t expiry_of(const user_services& services, const jwt::claims& x) {
  thread_local std::minstd_rand random{std::random_device{}()};
  return services.steady_ms()
         + connection_time_ms(x, services.config->jwt, services.jwt->now_ms(),
                              static_cast<std::uint32_t>(random()));
}

/// Anybody can get the token of a guest, so half of the connections stay for
/// the users.
bool has_room_for_guest(const user_services& services) {
  const std::size_t all = services.config->gateway.connections_max;
  return services.sessions->guest_count()
         < std::min(all, services.files_max) / 2;
}

} // namespace

step jwt_handler::run(login& x) {
  const auto& services = *x.self->services_;
  auto& by = *services.jwt;
  // The limit would not slow down guessing if it let a right guess pass.
  if (!x.needs_jwt)
    return by.is_blocked(client_ip_of(x))
             ? reject_jwt(by, x, jwt::rejection::too_many_failures)
             : step::next();
  using needs = jwt::login_check::needs;
  if (x.verified && !x.check.verified) {
    x.check.verified = *x.verified;
    x.asked = false; // The user's data may have changed, so it is read again.
  }
  const jwt::credentials given{x.request->frame.token, x.who.uid,
                               client_ip_of(x), true};
  const auto next = x.check.advance(by, given);
  x.claims = x.check.claims();
  if (next == needs::signature)
    return ask_verifier(x);
  if (next == needs::user) {
    if (const auto read = user_state::fetch_login_view(x);
        read.what != step::kind::next)
      return read;
    x.check.advance(by, given, &*x.view);
  }
  if (!x.check.outcome) {
    const auto why = x.check.outcome.error();
    x.jwt_rejection = why;
    return is_about_key(why) ? step::reject(errc_of(why))
                             : step::stop(errc_of(why));
  }
  x.who.level = x.claims->level.value_or(device_level::slave);
  x.who.without_level = !x.claims->level;
  x.who.expires_ms = expiry_of(services, *x.claims);
  x.who.guest_of = x.claims->guest_of;
  return is_guest(x.who.uid) && !has_room_for_guest(services)
           ? step::stop(errc::too_many_connections)
           : step::next();
}

step jwt_handler::ask_verifier(login& x) {
  auto& self = *x.self;
  x.verified = std::make_shared<jwt::verdict>(jwt::rejection::busy);
  self.awaited_ = ++self.last_request_;
  auto resume = [me = user_actor{self.self_}, request = self.awaited_,
                 to = x.verified](result<jwt::verdict> got) {
    if (got)
      *to = *std::move(got);
    caf::anon_send(me, user_fetched{request, 0, errc::none, nullptr});
  };
  self.services_->jwt->verify(std::string{x.request->frame.token},
                              std::string{client_ip_of(x)},
                              make_reply<jwt::verdict>(std::move(resume)));
  return step::retry();
}

} // namespace jindou::actors
