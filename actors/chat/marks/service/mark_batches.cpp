#include "actors/chat/marks/service/mark_batches.hpp"

#include <algorithm>
#include <cmath>
#include <iterator>
#include <tuple>
#include <utility>

namespace jindou::actors {

namespace {

/// A longer pause cannot save an entry when they are full. This one limits a
/// node to about 500 entries per second.
constexpr std::chrono::milliseconds pause_per_full_entry{2};

constexpr mark_round busy_round{std::chrono::milliseconds{32},
                                pace_of_commands};

/// Our client takes a response after more than 100 ms for a sign of load, so a
/// much longer round would make it wait too.
constexpr mark_round quiet_round{std::chrono::milliseconds{128}, {{}, 32, 1}};

} // namespace

mark_round mark_round_at(double load, std::size_t commands) {
  const auto mix = [load](auto quiet, auto busy) {
    return static_cast<decltype(quiet)>(
      std::lround(std::lerp(quiet, busy, load)));
  };
  const auto mix_times = [mix](auto quiet, auto busy) {
    return std::chrono::milliseconds{mix(quiet.count(), busy.count())};
  };
  const auto& [quiet, busy] = std::tie(quiet_round.pace, busy_round.pace);
  // A single command had nothing to share, so a long wait would gain little.
  return {commands > 1 ? mix_times(quiet_round.time, busy_round.time)
                       : busy_round.time,
          {mix_times(quiet.pause_per_entry, busy.pause_per_entry),
           mix(quiet.entries_per_round, busy.entries_per_round),
           mix(quiet.rounds_max, busy.rounds_max)}};
}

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
  const auto most
    = std::max(pace_.entries_per_round, open_.size() / pace_.rounds_max);
  for (; !batches_.empty() && res.batches.size() < most; batches_.pop_front()) {
    auto& x = batches_.front();
    const auto has_room = open_.at(x.group) == &x;
    if (has_room)
      open_.erase(x.group);
    if (res.batches.size() < pace_.entries_per_round)
      res.pause += has_room ? pace_.pause_per_entry : pause_per_full_entry;
    waiting_ -= x.marks.size();
    res.batches.push_back(std::move(x));
  }
  return res;
}

} // namespace jindou::actors
