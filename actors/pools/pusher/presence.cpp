#include "actors/pools/pusher/presence.hpp"

#include "actors/sessions/session_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Returns how many messages of `x` the user `uid` misses by being offline. The
/// user's own messages do not count. The result is 0 if the push is only for
/// one connection, if the channel is an agent channel, or if the messages were
/// sent on another node.
std::uint64_t missed_by(std::string_view uid, const push_batch& x) {
  if (x.only != 0 || x.content->foreign
      || x.content->channel.type == channel_type::agent)
    return 0;
  auto foreign = [uid](auto& item) { return item.stored.body.from_uid != uid; };
  return static_cast<std::uint64_t>(
    std::ranges::count_if(x.content->items, foreign));
}

} // namespace

/// A client that has opted in to message updates can read EVENT frames, so it
/// also gets those of streams. Web clients of versions 1 and 2 reconnect when
/// they get an EVENT that they have not asked for.
bool reads_event(const session& to, const session_identity& who,
                 bool needs_opt_in) {
  if (needs_opt_in)
    return to.wants_message_updates();
  return (who.json_rpc || who.version > 2)
         && (!who.without_streams || to.wants_message_updates());
}

void presence::look(const session_table& logins, const push_batch& x) {
  online.clear();
  offline = 0;
  for (auto& uid : *x.receivers) {
    if (uid == well_known::system_uid)
      continue;
    found_.clear();
    logins.append_sessions(uid, found_);
    auto master = false;
    for (auto& one : found_) {
      auto to = std::move(one);
      auto who = to->identity();
      if (!who || (x.only != 0 && x.only != to->id())
          || !can_read(*to, *who, *x.content))
        continue;
      master
        = master || who->level == device_level::master || who->without_level;
      online.push_back({std::move(to), std::move(who)});
    }
    // As in v2, a user without a master device online also counts as offline.
    // So the back end can still send a notification to the user's phone.
    if (!master)
      offline += missed_by(uid, x);
  }
}

} // namespace jindou::actors
