#include "actors/services/push_notifications/retry_queue.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

std::vector<chat_push> retry_queue::add(chat_push x, std::int64_t due_ms) {
  replace_with(x);
  const auto [known, is_new] = by_key_.try_emplace(key_of(x));
  if (!is_new)
    return {};
  bytes_ += queued_bytes_of(x);
  auto& times = due_[static_cast<std::size_t>(x.provider)];
  known->second = all_.insert(all_.end(), entry{std::move(x)});
  known->second->due = times.emplace(due_ms, known->second);
  std::vector<chat_push> dropped;
  if (const auto oldest = excess_of(known->second->push.device))
    dropped.push_back(remove(*oldest));
  while (bytes_ > bytes_max_)
    dropped.push_back(remove(all_.begin()));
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

void retry_queue::replace_with(chat_push& x) {
  const auto found = all_.empty() ? by_key_.end() : by_key_.find(key_of(x));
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

void retry_queue::take_due(push_provider of, std::int64_t now_ms,
                           std::size_t most, std::vector<chat_push>& to) {
  const auto& times = due_[static_cast<std::size_t>(of)];
  for (; most > 0 && !times.empty() && times.begin()->first <= now_ms; --most)
    to.push_back(remove(times.begin()->second));
}

chat_push retry_queue::remove(place x) {
  auto res = std::move(x->push);
  bytes_ -= queued_bytes_of(res);
  due_[static_cast<std::size_t>(res.provider)].erase(x->due);
  by_key_.erase(key_of(res));
  all_.erase(x);
  return res;
}

} // namespace jindou::actors::device_push
