#include "actors/push/presence.hpp"

#include "actors/session/session_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

/// Nobody misses what he has sent himself; listeners and agents are not waited
/// for.
std::uint64_t missed_by(std::string_view uid, const push_batch& x) {
  if (x.only || x.content->foreign
      || x.content->channel.type == channel_type::agent)
    return 0;
  auto foreign = [uid](auto& item) { return item.stored.body.from_uid != uid; };
  return static_cast<std::uint64_t>(
    std::ranges::count_if(x.content->items, foreign));
}

} // namespace

void presence::look(const session_table& logins, const push_batch& x) {
  on_line.clear();
  off_line = 0;
  for (auto& uid : *x.receivers) {
    if (uid == well_known::system_uid)
      continue;
    found_.clear();
    logins.append_sessions(uid, found_);
    auto master = false;
    for (auto& one : found_) {
      auto to = std::move(one);
      auto who = to->identity();
      if (!who || (x.only && !std::ranges::binary_search(*x.only, to->id())))
        continue;
      master = master || who->level == device_level::master;
      on_line.push_back({std::move(to), std::move(who)});
    }
    // As in v2: whoever has no master device on line is off line, too, so that
    // the back end can wake the device in the pocket.
    if (!master)
      off_line += missed_by(uid, x);
  }
}

} // namespace jindou::actors
