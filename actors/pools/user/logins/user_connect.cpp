// The handlers of the Connect chain.

#include "actors/pools/user/user.hpp"
#include "actors/pools/user/user_rejections.hpp"
#include "actors/pools/user/user_slots.hpp"
#include "actors/sessions/jwt/profile_claims.hpp"
#include "actors/sessions/jwt/verifier.hpp"
#include "actors/sessions/presence/member_sessions.hpp"
#include "actors/sessions/rules/login_rules.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/guests.hpp"

namespace jindou::actors {

namespace {

std::uint32_t evictions_of(const user_services& services, const login& x) {
  return services.member
           ? services.member->evicted->count_of(x.request->frame.uid)
           : 0;
}

/// Writes the CONNACK of a session that is in the session table. So every
/// linked node can find a client that has received its CONNACK.
void welcome_when_known(const user_services& services, const login& x,
                        shared_bytes connack) {
  auto& to = x.from->content.from;
  if (!services.member)
    return to->welcome(std::move(connack));
  // Those who end sessions may have looked into the table just before. Without
  // a word, so that the client tries again.
  if (x.evictions != evictions_of(services, x)
      || !services.slots->cache_validity->serves())
    return to->close(wire::reason::unknown, {}, {});
  if (is_guest(x.request->frame.uid)) // No other node needs to find a guest.
    return to->welcome(std::move(connack));
  auto known = [to, connack = std::move(connack)](result<void>) {
    to->welcome(connack);
  };
  services.member->presence->log_in(*to, make_reply<void>(std::move(known)));
}

/// Returns the change of the profile that the JWT of a login asks for.
std::optional<command::profile_put>
profile_of_login(const user_services& services, const login& x) {
  if (!x.claims)
    return std::nullopt;
  const auto words = moderation::current(services.words);
  if (const auto line = jwt::line_for_name(*x.claims, *x.view, words.get());
      line != 0)
    record_rejected_name(services, *x.from->content.from, line);
  return jwt::profile_update(*x.claims, *x.view, words.get(),
                             services.jwt->now_ms());
}

} // namespace

step user_state::fetch_login_view(login& x) {
  if (x.asked && !x.view)
    return step::stop(errc::unavailable);
  auto count = evictions_of(*x.self->services_, x);
  if (x.view && x.evictions == count)
    return step::next();
  x.asked = true;
  x.evictions = count;
  x.self->fetch_view(x.request->frame.device_flag);
  return step::retry();
}

step user_state::authenticate_login(login& x) {
  if (const auto& move = x.self->services_->move; move && move->only_receives())
    return step::reject(errc::unavailable);
  auto& f = x.request->frame;
  x.who.uid = f.uid;
  x.who.device_id = f.device_id;
  x.who.device_flag = f.device_flag;
  x.who.version = negotiated(f.version);
  x.who.json_rpc = x.request->json_rpc;
  x.who.v3_forms = x.request->v3_forms;
  x.who.without_streams
    = may_be_mobile_sdk(x.who)
      && !x.self->services_->config->gateway.streams_to_old_clients;
  auto verdict = authenticate(*x.self->services_, f, *x.view, x.who);
  x.needs_jwt = verdict == errc::auth_failed && x.self->services_->jwt;
  return verdict == errc::none || x.needs_jwt ? step::next()
                                              : step::stop(verdict);
}

step user_state::agree_on_keys(login& x) {
  if (x.self->services_->config->auth.disable_encryption || x.who.json_rpc)
    return step::next();
  auto keys = wire::agree(x.request->frame.client_key);
  if (!keys)
    return step::stop(keys.error());
  x.keys = *std::move(keys);
  x.who.encrypted = true;
  x.who.keys = x.keys.keys;
  return step::next();
}

step user_state::settle_conflicts(login& x) {
  x.self->sessions_.make_way_for(x.who);
  return step::next();
}

step user_state::establish(login& x) {
  auto began = steady_ns();
  auto& self = *x.self;
  auto& session = x.from->content.from;
  auto connack
    = connack_for(*self.services_, *x.request, *session, errc::none, x.keys);
  session->establish(std::move(x.who));
  session->addresses.identity = session->identity().get();
  self.sessions_.add(session);
  self.services_->sessions->add(session);
  // A message that is sent after the CONNACK must find the user online.
  self.services_->report(*session, true);
  welcome_when_known(*self.services_, x, std::move(connack));
  // The login does not wait for the profile. If it fails, the next one retries.
  if (auto update = profile_of_login(*self.services_, x)) {
    const auto owner = data_owner::channel(update->channel);
    static_cast<void>(self.propose_all({*std::move(update)}, owner));
  }
  if (auto note
      = x.claims ? jwt::first_login_note(*x.claims, *x.view) : std::nullopt)
    static_cast<void>(self.propose_all({*std::move(note)}));
  self.services_->stats->add(counter::logins);
  self.services_->on_connect.ended(0, began);
  self.services_->logins.ended(x.from->arrived_ns(), began);
  self.services_->traces->note(trace_event::opened, session->id(), self.uid_);
  return step::next();
}

} // namespace jindou::actors
