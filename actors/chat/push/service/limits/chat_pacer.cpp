#include "actors/chat/push/service/limits/chat_pacer.hpp"

#include <algorithm>
#include <iterator>

namespace jindou::actors::device_push {

namespace {

using waiting_list = std::vector<waiting_push>;

/// One user can have thousands of due chats. `take_due` looks no further.
constexpr std::size_t passed_chats_max = 2'000;

/// Moves `at` past the due chats of busy users, and counts them in `passed`.
template <class Timetable>
bool finds_due(const Timetable& in, typename Timetable::iterator& at,
               std::int64_t now_ms, const busy_users& busy,
               std::size_t& passed) {
  for (; at != in.end() && at->first <= now_ms; ++at) {
    if (!busy.contains(at->second->waiting.uid))
      return true;
    if (++passed > passed_chats_max)
      break;
  }
  return false;
}

/// Says how much a receiver can lose if `x` is replaced by the later messages.
int worth_of(const waiting_list& all, waiting_list::const_iterator x) {
  if (x->message->is_reaction)
    return 0;
  if (x + 1 == all.end())
    return 5;
  const auto is_covered = std::any_of(x + 1, all.end(), [x](const auto& y) {
    return !y.message->is_reaction && y.urgency() >= x->urgency()
           && y.message->from_uid == x->message->from_uid;
  });
  if (is_covered)
    return 1;
  return 2 + x->urgency();
}

/// The oldest message stays, or a busy chat would never become due.
void drop_least_worth(waiting_list& all) {
  auto least = all.begin() + 1;
  for (auto x = least + 1; x != all.end(); ++x)
    if (worth_of(all, x) < worth_of(all, least))
      least = x;
  const auto heir = std::find_if(least + 1, all.end(), [](const auto& x) {
    return !x.message->is_reaction;
  });
  if (!least->message->is_reaction && heir != all.end())
    heir->first_seq = std::min(heir->first_seq, least->first_seq);
  all.erase(least);
}

} // namespace

void chat_pacer::add(std::string_view uid, waiting_push x) {
  const auto [at, is_new]
    = chats_.try_emplace({std::string{uid}, x.message->channel});
  auto& to = at->second;
  if (is_new)
    to.waiting = {at->first.first, at->first.second};
  to.waiting.all.push_back(std::move(x));
  schedule(to);
}

skipped_pushes chat_pacer::take_read(const std::string& uid,
                                     const channel_key& channel,
                                     message_seq read_to, std::int64_t now_ms) {
  const auto found = chats_.find({uid, channel});
  if (found == chats_.end())
    return {};
  auto& x = found->second;
  auto res = device_push::take_read(x.waiting, read_to);
  if (res.empty())
    return res;
  // A wake-up in the past would count as lateness.
  x.not_before_ms = std::max(x.not_before_ms, now_ms);
  schedule(x);
  return res;
}

std::vector<chat_push> chat_pacer::take_due(std::int64_t now_ms,
                                            std::size_t most,
                                            const busy_users& busy) {
  std::vector<chat_push> res;
  auto first = first_wakes_.begin();
  auto other = other_wakes_.begin();
  std::size_t passed = 0;
  while (res.size() < most) {
    const auto has_first = finds_due(first_wakes_, first, now_ms, busy, passed);
    const auto has_other = finds_due(other_wakes_, other, now_ms, busy, passed);
    if (!has_first && !has_other)
      break;
    // To forget a chat takes no turn.
    const auto forgets = has_other && other->second->waiting.all.empty();
    const auto is_first
      = !forgets && turns_.next_is_first(has_first, has_other);
    auto& at = is_first ? first : other;
    auto& x = *at->second;
    at = wakes_of(is_first).erase(at);
    x.wake.reset();
    if (x.waiting.all.empty()) {
      bytes_ -= x.bytes;
      chats_.erase({x.waiting.uid, x.waiting.channel});
      continue;
    }
    x.taken = true;
    auto all = std::exchange(x.waiting.all, {});
    res.emplace_back(x.waiting).all = std::move(all);
  }
  return res;
}

void chat_pacer::finish(chat_push x, std::int64_t not_before_ms) {
  auto& to = chats_.at({x.uid, x.channel});
  std::ranges::move(to.waiting.all, std::back_inserter(x.all));
  to.waiting = std::move(x);
  to.not_before_ms = not_before_ms;
  to.taken = false;
  schedule(to);
}

std::int64_t chat_pacer::late_ms(std::int64_t now_ms) const {
  std::int64_t res = 0;
  for (const auto* x : {&first_wakes_, &other_wakes_})
    if (!x->empty())
      res = std::max(res, now_ms - x->begin()->first);
  return res;
}

bool chat_pacer::has_messages() const {
  return std::ranges::any_of(chats_, [](const auto& x) {
    return x.second.taken || !x.second.waiting.all.empty();
  });
}

/// A chat without messages wakes at the end of its pause, to be forgotten.
void chat_pacer::schedule(chat& x) {
  auto& all = x.waiting.all;
  while (all.size() > waiting_max)
    drop_least_worth(all);
  bytes_ -= std::exchange(x.bytes, queued_bytes_of(x.waiting));
  bytes_ += x.bytes;
  if (x.taken)
    return;
  auto at_ms = x.not_before_ms;
  if (!all.empty())
    at_ms = std::max(
      at_ms, std::ranges::min_element(all, {}, &waiting_push::due_ms)->due_ms);
  const auto goes_first = x.waiting.goes_first();
  if (x.wake && (*x.wake)->first == at_ms && x.goes_first == goes_first)
    return;
  if (x.wake)
    wakes_of(x.goes_first).erase(*x.wake);
  x.goes_first = goes_first;
  x.wake = wakes_of(goes_first).emplace(at_ms, &x);
}

} // namespace jindou::actors::device_push
