#include "actors/sessions/presence/online_users.hpp"

#include "actors/sessions/close_texts.hpp"
#include "actors/sessions/session_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

online_device online_device_of(const session& x) {
  auto who = x.identity();
  return {x.id(), who->device_flag, who->level, who->without_level};
}

void kick_request::apply_to(session& x) const {
  const auto who = x.identity();
  const auto has_jwt = who->expires_ms != 0;
  const auto needs_jwt
    = why == wire::reason::unknown && text == close_texts::jwt_revoked;
  const auto names_device
    = device_id.empty() || (device_id == who->device_id) != is_new_token;
  if (names(online_device_of(x)) && names_device && (has_jwt || !needs_jwt))
    x.close(why, text, linger);
  // The logout of one device revokes all JWTs of its user. The other devices
  // get no DISCONNECT, so that they return with a new token.
  else if (is_logout_of_device() && has_jwt)
    x.close(wire::reason::unknown, close_texts::jwt_revoked, {});
}

online_users::online_users() : own_(std::make_shared<session_table>()) {
  // nop
}

online_users::online_users(std::shared_ptr<const session_table> own,
                           std::shared_ptr<remote_sessions> others)
    : own_(std::move(own)), others_(std::move(others)) {
  // nop
}

std::vector<online_device> online_users::devices(std::string_view uid) const {
  std::vector<session_ptr> sessions;
  own_->append_sessions(uid, sessions);
  std::vector<online_device> res;
  res.reserve(sessions.size());
  for (auto& x : sessions)
    res.push_back(online_device_of(*x));
  if (others_)
    others_->append_devices(uid, res);
  return res;
}

std::vector<online_session> online_users::sessions(std::string_view uid) const {
  std::vector<session_ptr> own;
  own_->append_sessions(uid, own);
  std::vector<online_session> res;
  res.reserve(own.size());
  for (const auto& x : own)
    res.push_back(
      {std::string{uid}, online_device_of(*x), x->identity()->device_id});
  if (others_)
    others_->append_sessions(uid, res);
  return res;
}

std::vector<node_id> online_users::other_nodes(std::string_view uid) const {
  std::vector<online_device> found;
  if (others_)
    others_->append_devices(uid, found);
  std::vector<node_id> res;
  for (auto& x : found)
    if (std::ranges::find(res, x.node()) == res.end())
      res.push_back(x.node());
  return res;
}

std::vector<online_session>
online_users::page_of_others(const online_session& after,
                             std::size_t limit) const {
  return others_ ? others_->page(after, limit) : std::vector<online_session>{};
}

void online_users::kick(kick_request x, reply_ptr<void> done) const {
  kick_here(x);
  if (others_)
    others_->kick(std::move(x), std::move(done));
  else
    done->answer({});
}

void online_users::kick_here(const kick_request& x) const {
  std::vector<session_ptr> sessions;
  own_->append_sessions(x.uid, sessions);
  for (auto& one : sessions)
    x.apply_to(*one);
}

} // namespace jindou::actors
