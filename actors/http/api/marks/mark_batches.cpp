#include "actors/http/api/marks/mark_batches.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::chrono::milliseconds pause_per_entry{2};

/// The entries of a round share a disk flush. A larger round would make a SEND
/// wait while it is applied.
constexpr std::size_t entries_per_round = 8;

/// With many Raft groups, the rounds grow so that no mark waits longer.
constexpr std::size_t rounds_max = 4;

} // namespace

void mark_batches::add(group_id group, command::marks_put x, callback done,
                       write_deadline deadline) {
  auto*& to = open_[group];
  if (to == nullptr
      || to->marks.size() + x.size() > command::marks_put::marks_max)
    to = &batches_.emplace_back(batch{group});
  waiting_ += x.size();
  std::ranges::move(x.receipts, std::back_inserter(to->marks.receipts));
  std::ranges::move(x.conversations,
                    std::back_inserter(to->marks.conversations));
  to->callbacks.push_back(std::move(done));
  to->deadline = std::min(to->deadline, deadline);
}

mark_batches::round mark_batches::take() {
  round res;
  const auto most = std::max(entries_per_round, open_.size() / rounds_max);
  for (; !batches_.empty() && res.batches.size() < most; batches_.pop_front()) {
    auto& x = batches_.front();
    if (open_.at(x.group) == &x)
      open_.erase(x.group);
    waiting_ -= x.marks.size();
    res.batches.push_back(std::move(x));
  }
  res.pause = pause_per_entry * std::min(res.batches.size(), entries_per_round);
  return res;
}

} // namespace jindou::actors::http
