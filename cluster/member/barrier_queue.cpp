#include "cluster/member/barrier_queue.hpp"

namespace jindou::cluster {

void barrier_queue::add(std::span<const group_id> groups, bool in_force,
                        reply_ptr<void> answer, std::uint64_t round,
                        std::int64_t deadline) {
  if (waits_ + groups.size() > waits_max) {
    done_.emplace_back(std::move(answer), errc::busy);
    return;
  }
  waits_ += groups.size();
  for (auto group : groups)
    groups_[group].unread.push_back({first_ + tickets_.size(), round});
  tickets_.push_back(
    {std::move(answer), deadline, groups.size(), groups.size(), in_force});
}

bool barrier_queue::advance(group_id group, const progress& now) {
  auto& [unread, unapplied, unforced] = groups_[group];
  auto reached = [](const std::deque<wait>& all, std::uint64_t x) {
    return !all.empty() && all.front().needs <= x;
  };
  for (; reached(unread, now.round); unread.pop_front())
    unapplied.push_back({unread.front().ticket, now.commit});
  for (; reached(unforced, now.in_force); unforced.pop_front())
    finish(unforced.front().ticket);
  auto waits_for_others = false;
  for (; reached(unapplied, now.applied); unapplied.pop_front()) {
    auto x = unapplied.front();
    auto& of = tickets_[x.ticket - first_];
    auto done = !of.in_force || x.needs <= now.in_force;
    if (--of.unapplied == 0 && (!done || of.open > 1))
      waits_for_others = true;
    if (done)
      finish(x.ticket);
    else
      unforced.push_back(x);
  }
  return waits_for_others;
}

void barrier_queue::finish(std::uint64_t id) {
  --waits_;
  if (auto& x = tickets_[id - first_]; --x.open == 0)
    done_.emplace_back(std::move(x.answer), errc::none);
  for (; !tickets_.empty() && tickets_.front().open == 0; ++first_)
    tickets_.pop_front();
}

std::size_t barrier_queue::expire(std::int64_t now, errc why) {
  std::size_t res = 0;
  for (; !tickets_.empty() && tickets_.front().deadline <= now; ++first_) {
    if (auto& x = tickets_.front(); x.open > 0) {
      waits_ -= x.open;
      done_.emplace_back(std::move(x.answer), why);
      ++res;
    }
    tickets_.pop_front();
  }
  if (res == 0)
    return 0;
  for (auto& x : groups_)
    for (auto all : {&x.unread, &x.unapplied, &x.unforced})
      while (!all->empty() && all->front().ticket < first_)
        all->pop_front();
  return res;
}

bool barrier_queue::asks(group_id group, std::uint64_t round) const {
  const auto& unread = groups_[group].unread;
  return !unread.empty() && unread.back().needs == round;
}

} // namespace jindou::cluster
