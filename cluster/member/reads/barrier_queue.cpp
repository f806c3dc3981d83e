#include "cluster/member/reads/barrier_queue.hpp"

namespace jindou::cluster {

void barrier_queue::add(std::span<const group_id> groups, bool until_visible,
                        reply_ptr<void> answer, std::uint64_t round,
                        std::int64_t deadline) {
  if (waits_ + groups.size() > waits_max) {
    done_.emplace_back(std::move(answer), errc::busy);
    return;
  }
  waits_ += groups.size();
  for (auto group : groups)
    groups_[group].without_index.push_back({first_ + tickets_.size(), round});
  tickets_.push_back(
    {std::move(answer), deadline, groups.size(), groups.size(), until_visible});
}

bool barrier_queue::advance(group_id group, const progress& now) {
  auto& [without_index, unapplied, not_visible] = groups_[group];
  auto reached = [](const std::deque<wait>& all, std::uint64_t x) {
    return !all.empty() && all.front().needs <= x;
  };
  for (; reached(without_index, now.round); without_index.pop_front())
    unapplied.push_back({without_index.front().ticket, now.commit});
  for (; reached(not_visible, now.visible_index); not_visible.pop_front())
    finish(not_visible.front().ticket);
  auto waits_for_others = false;
  for (; reached(unapplied, now.applied); unapplied.pop_front()) {
    auto x = unapplied.front();
    auto& of = tickets_[x.ticket - first_];
    auto done = !of.until_visible || x.needs <= now.visible_index;
    if (--of.unapplied == 0 && (!done || of.open > 1))
      waits_for_others = true;
    if (done)
      finish(x.ticket);
    else
      not_visible.push_back(x);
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
    for (auto all : {&x.without_index, &x.unapplied, &x.not_visible})
      while (!all->empty() && all->front().ticket < first_)
        all->pop_front();
  return res;
}

bool barrier_queue::asks(group_id group, std::uint64_t round) const {
  const auto& without_index = groups_[group].without_index;
  return !without_index.empty() && without_index.back().needs == round;
}

} // namespace jindou::cluster
