#include "actors/chat/push/service/updates/shown_pushes.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

shown_pushes::device_key shown_pushes::device_key_of(const chat_push& x) {
  return {x.uid, x.device, x.channel.type, x.channel.id,
          x.all.front().is_mention()};
}

shown_pushes::chat_key shown_pushes::chat_key_of(const chat_push& x) {
  return {x.channel.type, x.channel.id, x.uid, x.device,
          x.all.front().is_mention()};
}

// -- updates ------------------------------------------------------------------

void shown_pushes::on_change(const channel_key& channel, const std::string& uid,
                             std::int64_t now_ms) {
  for (auto i
       = by_chat_.lower_bound({channel.type, channel.id, uid, "", false});
       i != by_chat_.end(); ++i) {
    const auto& x = *i->second;
    const auto& update = x.update;
    if (update.channel != channel || (!uid.empty() && update.uid != uid))
      return;
    const auto has_text = x.running > 0
                          || (update.shown && update.shown->preview != 0)
                          || !update.all.front().message->streamed_as.empty();
    if (x.counted || (uid.empty() && has_text))
      wake(i->second, now_ms + delay_ms);
  }
}

std::vector<chat_push> shown_pushes::take_due(push_time now, std::size_t most,
                                              const busy_users& busy) {
  std::vector<chat_push> res;
  while (res.size() < most && has_due(now.steady_ms)
         && !busy.contains(due_.begin()->second->update.uid)) {
    const auto x = due_.extract(due_.begin()).mapped();
    x->due.reset();
    if (x->running > 0) {
      x->is_overdue = true;
    } else if (auto& shown = x->update.shown) {
      shown->counted = x->counted;
      res.push_back(x->update);
      x->update.retries = x->update.failed_reads = 0;
      wake_at_expiry(x, now);
    }
  }
  return res;
}

void shown_pushes::hurry(std::int64_t now_ms) {
  for (auto x = all_.begin(); x != all_.end(); ++x)
    if (const auto due = x->due; due && (*due)->first <= now_ms + soon_ms) {
      x->not_before_ms = 0;
      wake(x, now_ms);
    }
}

void shown_pushes::postpone(const chat_push& x, std::int64_t due_ms) {
  const auto found = find(x);
  if (!found || x.retries > retries_max)
    return;
  auto& to = (*found)->update;
  to.retries = x.retries;
  to.after_renewal = x.after_renewal;
  to.failed_reads = x.failed_reads;
  wake(*found, due_ms);
}

void shown_pushes::forget(const chat_push& x) {
  if (const auto found = find(x))
    remove(*found);
}

bool shown_pushes::needs(const chat_push& x, bool is_badge) const {
  const auto found = find(x);
  if (!found)
    return false;
  const auto& now = **found;
  return is_badge
           ? now.counted
           : now.running == 0
               && now.update.all.front().message == x.all.front().message;
}

bool shown_pushes::rang_outside_badge(const chat_push& x) const {
  return std::ranges::any_of(of_device(x),
                             [](place y) { return y->is_last_and_uncounted; });
}

// -- attempts -----------------------------------------------------------------

shown_pushes::cleared_chats shown_pushes::begin(const chat_push& x,
                                                const push_effect& effect) {
  const auto found = find(x);
  const auto own = found ? *found : add(x);
  ++own->running;
  cleared_chats res;
  if (!effect.counted)
    return res;
  for (const auto one : of_device(x)) {
    const auto& channel = one->update.channel;
    const auto counts = std::ranges::binary_search(*effect.counted, channel);
    if (std::exchange(one->counted, counts) && !counts)
      res.push_back(channel);
    if (!x.shown)
      one->is_last_and_uncounted = one == own && !counts;
  }
  return res;
}

void shown_pushes::accept(const chat_push& x,
                          std::optional<std::uint64_t> preview, push_time now,
                          std::int64_t next_ms) {
  const auto found = find(x);
  if (!found)
    return;
  auto& to = **found;
  auto& shown = to.update.shown;
  auto& message = to.update.all.front();
  to.update.after_renewal = false;
  if (!x.shown) {
    message = x.all.front();
    message.hold = nullptr;
    shown = shown_state{preview.value_or(0), now.wall_ms};
    all_.splice(all_.end(), all_, *found);
    wake_at_expiry(*found, now);
  } else if (preview && shown && message.message == x.all.front().message) {
    shown->preview = *preview;
    to.not_before_ms = next_ms;
  }
  end_attempt(*found);
}

void shown_pushes::reject(const chat_push& x, const cleared_chats& cleared,
                          std::optional<std::int64_t> retry_ms) {
  for (const auto one : of_device(x)) {
    if (std::ranges::count(cleared, one->update.channel) == 0)
      continue;
    one->counted = true;
    // The update `x` has its own count of retries.
    if (retry_ms
        && !(x.shown && device_key_of(one->update) == device_key_of(x)))
      wake(one, *retry_ms);
  }
  const auto found = find(x);
  if (!found)
    return;
  end_attempt(*found);
  if ((*found)->running == 0 && !(*found)->update.shown)
    remove(*found);
  else if (x.shown && retry_ms)
    postpone(x, *retry_ms);
}

void shown_pushes::end_attempt(place x) {
  x->running -= std::min(x->running, 1U);
  if (std::exchange(x->is_overdue, false))
    wake(x, 0);
}

// -- the indexes --------------------------------------------------------------

std::optional<shown_pushes::place>
shown_pushes::find(const chat_push& x) const {
  const auto found = by_device_.find(device_key_of(x));
  return found == by_device_.end() ? std::nullopt
                                   : std::optional{found->second};
}

std::vector<shown_pushes::place>
shown_pushes::of_device(const chat_push& x) const {
  std::vector<place> res;
  for (auto i = by_device_.lower_bound({x.uid, x.device, 0, "", false});
       i != by_device_.end() && std::get<0>(i->first) == x.uid
       && std::get<1>(i->first) == x.device;
       ++i)
    res.push_back(i->second);
  return res;
}

shown_pushes::place shown_pushes::add(const chat_push& x) {
  if (const auto own = of_device(x); own.size() >= per_device_max)
    remove(std::ranges::min(own, {}, [](place y) {
      const auto& shown = y->update.shown;
      return shown ? shown->since_ms : INT64_MAX;
    }));
  const auto bytes = queued_bytes_of(x);
  while (!all_.empty() && bytes_ + bytes > bytes_max_)
    remove(all_.begin());
  bytes_ += bytes;
  const auto res = all_.insert(
    all_.end(), entry{.update = {x.uid, x.channel, x.all, x.device, x.provider},
                      .bytes = bytes});
  res->update.all.front().hold = nullptr;
  by_device_.emplace(device_key_of(res->update), res);
  by_chat_.emplace(chat_key_of(res->update), res);
  return res;
}

void shown_pushes::remove(place x) {
  if (const auto due = x->due)
    due_.erase(*due);
  by_device_.erase(device_key_of(x->update));
  by_chat_.erase(chat_key_of(x->update));
  bytes_ -= x->bytes;
  all_.erase(x);
}

/// An earlier time stays.
void shown_pushes::wake(place x, std::int64_t at_ms) {
  at_ms = std::max(at_ms, x->not_before_ms);
  if (const auto due = x->due) {
    if ((*due)->first <= at_ms)
      return;
    due_.erase(*due);
  }
  x->due = due_.emplace(at_ms, x);
}

/// The store reports no change when the lifetime of a message ends.
void shown_pushes::wake_at_expiry(place x, push_time now) {
  const auto end_ms = x->update.all.front().message->expires_ms;
  if (end_ms != INT64_MAX && end_ms + delay_ms > now.wall_ms)
    wake(x, now.steady_ms + end_ms + delay_ms - now.wall_ms);
}

} // namespace jindou::actors::device_push
