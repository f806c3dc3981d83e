#include "actors/chat/push/service/arrival_queue.hpp"

#include "actors/chat/push/service/limits/chat_pacer.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::device_push {

namespace {

/// Neighbours mostly share their list of members, which then counts once.
std::size_t arrival_bytes_of(const arrival& x, const arrival* neighbour) {
  const auto& message = *x.push.message;
  auto res = 512 + (2 * message.channel.id.size()) + message.from_uid.size()
             + message.streamed_as.size();
  for (const auto& uid : x.mentions)
    res += 128 + (2 * uid.size());
  if (neighbour == nullptr || neighbour->members != x.members)
    for (const auto& one : *x.members)
      res += sizeof one + one.uid.size();
  return res;
}

waiting_push push_for_receiver(const arrival& x, std::string_view uid) {
  auto res = x.push;
  res.mentioned = std::ranges::count(x.mentions, uid) != 0;
  return res;
}

bool reaches_member(const arrival& x, const std::string& uid) {
  return uid != x.push.message->from_uid
         && std::ranges::find(*x.members, uid, &list_member::uid)
              != x.members->end();
}

} // namespace

void arrival_queue::add(arrival x, std::int64_t now_ms) {
  if (!x.members || is_direct_chat(x.push.message->channel)) {
    for (const auto uid : receivers_of(x))
      first_.push_back({std::string{uid}, push_for_receiver(x, uid)});
    return;
  }
  const auto at = groups_.try_emplace(x.push.message->channel).first;
  auto& all = at->second.waiting;
  bytes_ += arrival_bytes_of(x, all.empty() ? nullptr : &all.back());
  all.push_back(std::move(x));
  order_.emplace_back(at, now_ms);
  for (const auto& uid : all.back().mentions)
    if (reaches_member(all.back(), uid))
      serve_ahead(at->second, uid);
}

/// A mention takes the earlier messages of its group along, or they would ring
/// after it. Only as many go as the pacer keeps, and they cover the others.
void arrival_queue::serve_ahead(group& in, const std::string& uid) {
  const auto end = in.waiting.size();
  const auto served = std::exchange(in.served[uid], in.passed + end);
  auto begin = served - std::min(served, in.passed);
  if (begin == 0 && receivers_ && &order_.front().first->second == &in
      && std::ranges::count(*receivers_, uid) == 0)
    begin = 1;
  const auto count = std::min(end - begin, chat_pacer::waiting_max);
  auto covers = true;
  for (auto i = end - count; i < end; ++i) {
    if (!reaches_member(in.waiting[i], uid))
      continue;
    first_.push_back({uid, push_for_receiver(in.waiting[i], uid)});
    if (std::exchange(covers, false) && begin < end - count)
      first_.back().push.first_seq = in.waiting[begin].push.first_seq;
  }
}

std::optional<arrival_queue::addressed_push>
arrival_queue::take(bool only_first) {
  if (!first_.empty()) {
    passers_ += order_.empty() ? 0 : 1;
    auto res = std::move(first_.front());
    first_.pop_front();
    return res;
  }
  if (only_first && passers_ < passers_per_turn)
    return std::nullopt;
  auto res = take_of_group();
  passers_ -= order_.empty() ? passers_ : std::min(passers_, passers_per_turn);
  return res;
}

std::optional<arrival_queue::addressed_push> arrival_queue::take_of_group() {
  std::optional<addressed_push> res;
  while (!res && !order_.empty()) {
    const auto& in = order_.front().first->second;
    if (!receivers_)
      receivers_ = receivers_of(in.waiting.front());
    auto& left = *receivers_;
    for (; !res && !left.empty(); left.pop_back())
      if (const auto i = in.served.find(left.back());
          i == in.served.end() || i->second <= in.passed)
        res = {std::string{left.back()},
               push_for_receiver(in.waiting.front(), left.back())};
    if (left.empty())
      pop_oldest();
  }
  return res;
}

void arrival_queue::pop_oldest() {
  const auto at = order_.front().first;
  auto& [all, passed, served] = at->second;
  bytes_ -= arrival_bytes_of(all.front(), all.size() > 1 ? &all[1] : nullptr);
  ++passed;
  for (const auto& uid : all.front().mentions)
    if (const auto i = served.find(uid);
        i != served.end() && i->second <= passed)
      served.erase(i);
  receivers_.reset();
  all.pop_front();
  order_.pop_front();
  if (all.empty())
    groups_.erase(at);
}

} // namespace jindou::actors::device_push
