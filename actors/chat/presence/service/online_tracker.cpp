#include "actors/chat/presence/service/online_tracker.hpp"

#include <algorithm>
#include <variant>

namespace jindou::actors::watching {

void online_tracker::log_in(std::string_view uid, online_device device) {
  session_key key{uid, device.connection};
  if (sessions_.size() >= sessions_max && !sessions_.contains(key))
    return;
  const auto before = state_of(uid);
  // The new session replaces the ended ones of its kind. So a client that
  // reconnects in a loop does not make the list of the user longer.
  for (auto i = sessions_.lower_bound(session_key_view{uid, 0});
       i != sessions_.end() && i->first.first == uid;) {
    const auto& x = i->second;
    const auto replaced = x.until_ms != never && x.device.flag == device.flag
                          && x.device.level == device.level;
    i = replaced ? sessions_.erase(i) : std::next(i);
  }
  sessions_[std::move(key)] = {device};
  if (const auto after = state_of(uid); after != before)
    changes_.emplace_back(uid, after);
}

void online_tracker::log_out(std::string_view uid, connection_id connection,
                             moment now) {
  const auto found = sessions_.find(session_key_view{uid, connection});
  if (found != sessions_.end())
    end_session(found, now, delays_.offline_ms);
}

void online_tracker::apply_update(node_id from, const presence_update& x,
                                  moment now) {
  // The list that follows names all sessions that the node still has.
  if (x.begins_list)
    lose_node(from, now);
  for (const auto& change : x.changes) {
    if (const auto* row = std::get_if<presence_row>(&change)) {
      if (row->device.node() == from)
        log_in(row->uid, row->device);
    } else if (const auto* gone = std::get_if<presence_gone>(&change)) {
      if (online_device{gone->connection}.node() == from)
        log_out(gone->uid, gone->connection, now.after_silence(gone->silent_s));
    }
  }
}

void online_tracker::lose_node(node_id node, moment now) {
  for (auto i = sessions_.begin(); i != sessions_.end(); ++i)
    if (i->second.device.node() == node)
      end_session(i, now, delays_.node_loss_ms);
}

void online_tracker::advance(std::int64_t steady_ms) {
  while (!deadlines_.empty() && deadlines_.begin()->first <= steady_ms) {
    const auto next = deadlines_.extract(deadlines_.begin());
    const auto found = sessions_.find(next.mapped());
    if (found != sessions_.end() && found->second.until_ms == next.key())
      remove(found);
  }
}

bool online_tracker::is_connected(std::string_view uid,
                                  connection_id connection) const {
  const auto found = sessions_.find(session_key_view{uid, connection});
  return found != sessions_.end() && found->second.until_ms == never;
}

std::vector<connection_id>
online_tracker::connections_of(std::string_view uid) const {
  std::vector<connection_id> res;
  for (auto i = sessions_.lower_bound(session_key_view{uid, 0});
       i != sessions_.end() && i->first.first == uid; ++i)
    res.push_back(i->first.second);
  return res;
}

user_presence online_tracker::state_of(std::string_view uid) const {
  std::vector<online_device> devices;
  for (auto i = sessions_.lower_bound(session_key_view{uid, 0});
       i != sessions_.end() && i->first.first == uid; ++i)
    devices.push_back(i->second.device);
  return presence_of(devices);
}

void online_tracker::end_session(iterator x, moment now,
                                 std::int64_t delay_ms) {
  if (x->second.until_ms != never)
    return;
  x->second.until_ms = now.steady_ms + delay_ms;
  x->second.ended_s = std::max(x->second.ended_s, now.wall_s);
  deadlines_.emplace(x->second.until_ms, x->first);
}

void online_tracker::remove(iterator x) {
  auto uid = x->first.first;
  const auto ended_s = x->second.ended_s;
  const auto before = state_of(uid);
  sessions_.erase(x);
  // The delays differ, so the session that ended last may be removed first.
  for (auto i = sessions_.lower_bound(session_key_view{uid, 0});
       i != sessions_.end() && i->first.first == uid; ++i)
    i->second.ended_s = std::max(i->second.ended_s, ended_s);
  auto after = state_of(uid);
  if (after == before)
    return;
  after.offline_s = after.online ? 0 : ended_s;
  changes_.emplace_back(std::move(uid), after);
}

} // namespace jindou::actors::watching
