#include "actors/chat/push/service/limits/retry_queue.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

std::vector<chat_push> retry_queue::add(chat_push x, std::int64_t due_ms) {
  cover(x, key_of(x));
  const auto [known, is_new] = by_key_.try_emplace(key_of(x));
  if (!is_new)
    return {};
  auto& to = kind_of(x);
  auto& times = lanes_[x.destination()].times_of(x);
  to.bytes += queued_bytes_of(x);
  known->second = to.all.insert(to.all.end(), entry{std::move(x)});
  known->second->due = times.emplace(due_ms, known->second);
  std::vector<chat_push> dropped;
  if (const auto oldest = excess_of(known->second->push.device))
    dropped.push_back(remove(*oldest));
  while (bytes() > bytes_max_) {
    auto& larger = first_.bytes > others_.bytes ? first_ : others_;
    dropped.push_back(remove(larger.all.begin()));
  }
  return dropped;
}

/// Returns the push that a device can lose best, if it has too many.
std::optional<retry_queue::place>
retry_queue::excess_of(const std::string& device) const {
  const auto worth_of = [](const auto& x) {
    const auto& one = x.second->push.all.front();
    return std::pair{one.urgency(), one.message->sent_ms};
  };
  const auto first = by_key_.lower_bound({device, "", {}, false});
  const auto last = std::find_if(first, by_key_.end(), [&device](auto& x) {
    return std::get<0>(x.first) != device;
  });
  if (std::cmp_less_equal(std::distance(first, last), per_device_max))
    return std::nullopt;
  return std::ranges::min_element(first, last, {}, worth_of)->second;
}

/// A mention overtakes the other pushes of its chat. An older one of them must
/// not ring after it.
void retry_queue::replace_with(chat_push& x) {
  if (by_key_.empty())
    return;
  cover(x, key_of(x));
  if (x.all.front().mentioned)
    cover(x, {x.device, x.uid, x.channel, false});
}

void retry_queue::cover(chat_push& x, const key& older_key) {
  const auto found = by_key_.find(older_key);
  if (found == by_key_.end())
    return;
  const auto& older = found->second->push.all.front();
  auto& newer = x.all.front();
  // A reaction never replaces a message.
  const auto rank_of = [](const push_message& y) {
    return std::tuple{!y.is_reaction, y.sent_ms, y.seq};
  };
  if (rank_of(*older.message) > rank_of(*newer.message))
    return;
  if (!older.message->is_reaction)
    newer.first_seq = std::min(newer.first_seq, older.first_seq);
  remove(found->second);
}

std::optional<std::int64_t> retry_queue::due_of(const chat_push& x) const {
  const auto found = by_key_.find(key_of(x));
  if (found == by_key_.end())
    return std::nullopt;
  return found->second->due->first;
}

bool retry_queue::has_due_before(const chat_push& x,
                                 std::int64_t now_ms) const {
  const auto found = lanes_.find(x.destination());
  return found != lanes_.end()
         && (has_due(found->second.first, now_ms)
             || (!x.goes_first() && has_due(found->second.others, now_ms)));
}

std::optional<retry_queue::place>
retry_queue::first_ready(const timetable& x, std::int64_t now_ms,
                         const busy_users& busy, bool may_pass) {
  constexpr std::size_t passed_max = 500;
  std::size_t passed = 0;
  for (const auto& [due_ms, one] : x) {
    if (due_ms > now_ms)
      break;
    if (!busy.contains(one->push.uid))
      return one;
    if (!may_pass || ++passed == passed_max)
      break;
  }
  return std::nullopt;
}

std::optional<chat_push> retry_queue::take_due(std::int64_t now_ms,
                                               const room_fun& has_room,
                                               const busy_users& busy,
                                               const spare_fun& has_spare) {
  auto next = lanes_.upper_bound(last_taken_);
  for (auto n = lanes_.size(); n > 0; --n, ++next) {
    if (next == lanes_.end())
      next = lanes_.begin();
    auto& [to, x] = *next;
    const auto may_pass = has_spare && has_spare(to);
    const auto first = first_ready(x.first, now_ms, busy, may_pass);
    const auto other = first_ready(x.others, now_ms, busy, may_pass);
    const auto has_first = first && has_room(to, true);
    const auto has_other = other && has_room(to, false);
    if (!has_first && !has_other)
      continue;
    last_taken_ = to;
    const auto chosen
      = x.turns.next_is_first(has_first, has_other) ? first : other;
    if (chosen)
      return remove(*chosen);
  }
  return std::nullopt;
}

std::int64_t retry_queue::late_ms(push_provider of, std::int64_t now_ms) const {
  const auto* x = oldest_due(of, now_ms, "");
  return x == nullptr ? 0 : now_ms - x->due->first;
}

std::int64_t retry_queue::shared_late_ms(push_provider of,
                                         std::int64_t now_ms) const {
  const auto* x = oldest_due(of, now_ms, "");
  if (x != nullptr)
    x = oldest_due(of, now_ms, x->push.uid);
  return x == nullptr ? 0 : now_ms - x->due->first;
}

/// It passes at most `per_device_max` pushes for each device of `without_uid`.
const retry_queue::entry*
retry_queue::oldest_due(push_provider of, std::int64_t now_ms,
                        std::string_view without_uid) const {
  const entry* res = nullptr;
  auto before_ms = now_ms;
  for (auto i = lanes_.lower_bound({of});
       i != lanes_.end() && i->first.provider == of; ++i)
    for (const auto* times : {&i->second.first, &i->second.others})
      for (const auto& [due_ms, x] : *times) {
        if (due_ms >= before_ms)
          break;
        if (x->push.uid == without_uid)
          continue;
        res = &*x;
        before_ms = due_ms;
      }
  return res;
}

chat_push retry_queue::remove(place x) {
  auto res = std::move(x->push);
  const auto in = lanes_.find(res.destination());
  in->second.times_of(res).erase(x->due);
  if (in->second.first.empty() && in->second.others.empty())
    lanes_.erase(in);
  by_key_.erase(key_of(res));
  auto& from = kind_of(res);
  from.bytes -= queued_bytes_of(res);
  from.all.erase(x);
  return res;
}

} // namespace jindou::actors::device_push
