#include "actors/chat/presence/service/watch_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::watching {

std::size_t watch_table::replace(connection_id connection, std::string watcher,
                                 watch_list list, std::int64_t now_ms) {
  const auto old = std::exchange(lists_[connection],
                                 {std::move(watcher), {}, weight_of(list)});
  for (const auto& x : old.watches) {
    if (list.contains(x->first.first))
      continue;
    if (const auto& place = x->second.queued)
      queue_.erase(*place);
    watches_.erase(x);
  }
  auto& current = lists_[connection].watches;
  for (auto& [uid, channels] : list) {
    const auto x = watches_.try_emplace({uid, connection}).first;
    x->second.channels = std::move(channels);
    x->second.sent.reset();
    enqueue(x, now_ms);
    current.push_back(x);
  }
  if (current.empty())
    lists_.erase(connection);
  return old.weight;
}

void watch_table::on_change(std::string_view uid, std::int64_t now_ms) {
  for (auto i = watches_.lower_bound(session_key_view{uid, 0});
       i != watches_.end() && i->first.first == uid; ++i)
    enqueue(i, now_ms);
}

void watch_table::recheck_user(std::string_view uid, std::int64_t now_ms) {
  for (auto i = watches_.lower_bound(session_key_view{uid, 0});
       i != watches_.end() && i->first.first == uid; ++i)
    recheck(i, now_ms);
}

void watch_table::recheck_list(connection_id connection, std::int64_t now_ms) {
  if (const auto list = lists_.find(connection); list != lists_.end())
    for (const auto& x : list->second.watches)
      recheck(x, now_ms);
}

void watch_table::recheck(iterator x, std::int64_t now_ms) {
  x->second.needs_recheck = true;
  enqueue(x, std::max(now_ms, x->second.next_recheck_ms));
}

std::vector<due_notice> watch_table::take(
  std::int64_t now_ms, std::size_t limit,
  const std::function<user_presence(std::string_view)>& state_of) {
  std::vector<due_notice> res;
  while (res.size() < limit && !queue_.empty()
         && queue_.begin()->first <= now_ms) {
    const auto x = watches_.find(*queue_.begin()->second);
    queue_.erase(queue_.begin());
    const auto& [uid, connection] = x->first;
    auto& watch = x->second;
    watch.queued.reset();
    const auto state = state_of(uid);
    const auto earliest
      = std::max(watch.quiet_until_ms, state.online ? now_ms : settled_ms_);
    if (earliest > now_ms) {
      enqueue(x, earliest);
      continue;
    }
    if (watch.needs_recheck)
      watch.next_recheck_ms = now_ms + interval_ms_;
    if (std::exchange(watch.needs_recheck, false) || watch.sent != state)
      res.push_back({connection, lists_.at(connection).watcher, uid,
                     watch.channels, state, watch.sent == state});
  }
  return res;
}

bool watch_table::confirm(const due_notice& x, std::int64_t now_ms) {
  const auto found = find(x);
  if (found == watches_.end() || x.is_known)
    return false;
  found->second.is_shown = true;
  found->second.sent = x.state;
  found->second.quiet_until_ms = now_ms + interval_ms_;
  return true;
}

bool watch_table::forbid(const due_notice& x) {
  const auto found = find(x);
  if (found == watches_.end())
    return false;
  found->second.sent.reset();
  return std::exchange(found->second.is_shown, false);
}

void watch_table::retry(const due_notice& x, std::int64_t time_ms) {
  if (const auto found = find(x); found != watches_.end()) {
    found->second.sent.reset();
    enqueue(found, time_ms);
  }
}

void watch_table::resend(const due_notice& x, std::int64_t time_ms) {
  // The lost notice can have been the last one.
  if (const auto found = find(x); found != watches_.end())
    found->second.is_shown = true;
  retry(x, time_ms);
}

watch_table::iterator watch_table::find(const due_notice& x) {
  return watches_.find(session_key_view{x.uid, x.connection});
}

/// Keeps the earlier time if the watch is already in the queue.
void watch_table::enqueue(iterator x, std::int64_t time_ms) {
  auto& place = x->second.queued;
  time_ms = std::max(time_ms, x->second.quiet_until_ms);
  if (place && (*place)->first <= time_ms)
    return;
  if (place)
    queue_.erase(*place);
  place = queue_.emplace(time_ms, &x->first);
}

} // namespace jindou::actors::watching
