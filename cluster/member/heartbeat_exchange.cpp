#include "cluster/member/heartbeat_exchange.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>

namespace jindou::cluster {

namespace {

constexpr unsigned alive_ticks_max = 10;

constexpr unsigned probe_interval_ticks = 40;
constexpr std::size_t probe_intervals_max = 5;

/// The number of unconfirmed heartbeats whose send times are kept. It is more
/// than a node sends during one read lease, including the extra heartbeats that
/// acknowledge data at full throughput.
constexpr std::size_t unanswered_heartbeats_max = 1'024;

/// A heartbeat that can be older than this says too little about a clock.
constexpr std::int64_t clock_delay_ms_max = 5'000;

/// The send times of heartbeats are kept with this precision, for longer than a
/// proposal waits in its queue.
constexpr std::int64_t milestone_interval_ms = 100;
constexpr std::size_t milestones_max = 64;

} // namespace

void heartbeat_exchange::restart() {
  unanswered_.clear();
  asked_ = echoed_ = heard_ = 0;
  echoed_at_ = long_ago;
  probe_.reset();
  alive_ticks_ = 0;
  ask();
}

void heartbeat_exchange::tick() {
  if (alive_ticks_ > 0)
    --alive_ticks_;
  if (++probe_ticks_ % probe_interval_ticks == 0) {
    new_interval_ = true;
    ask();
  }
}

void heartbeat_exchange::send(heartbeat& x, std::int64_t now) {
  x.echo = heard_;
  x.urgent = std::exchange(asks_, false);
  x.report = std::exchange(asks_report_, false);
  due_ = false;
  sent_ = x.number;
  if (x.urgent)
    asked_ = x.number;
  if (x.urgent && !probe_)
    probe_ = {x.number, now};
  if (unanswered_.size() == unanswered_heartbeats_max)
    unanswered_.pop_front();
  unanswered_.emplace_back(x.number, now);
  if (milestones_.empty()
      || now >= milestones_.back().second + milestone_interval_ms)
    milestones_.emplace_back(x.number, now);
  if (milestones_.size() > milestones_max)
    milestones_.pop_front();
}

forwarded_deadline heartbeat_exchange::forward(write_deadline deadline) const {
  if (deadline == no_write_deadline)
    return {};
  // If no heartbeat has come yet, 1 is below all numbers that the peer knows.
  return {std::max<std::uint64_t>(heard_, 1),
          static_cast<std::uint32_t>(
            std::clamp<std::int64_t>(deadline - heard_at_, 0, UINT32_MAX))};
}

bool heartbeat_exchange::has_passed(forwarded_deadline deadline,
                                    std::int64_t now) const {
  if (deadline.heartbeat == 0)
    return false;
  const auto after = std::ranges::partition_point(
    milestones_, [&](auto x) { return x.first <= deadline.heartbeat; });
  return after == milestones_.begin()
         || std::prev(after)->second + deadline.ms <= now;
}

bool heartbeat_exchange::take(const heartbeat& x) {
  if (x.echo > sent_ || x.echo < echoed_)
    return false;
  if (std::exchange(echoed_, x.echo) != x.echo)
    alive_ticks_ = alive_ticks_max;
  for (; !unanswered_.empty() && unanswered_.front().first <= x.echo;
       unanswered_.pop_front())
    echoed_at_ = unanswered_.front().second;
  heard_ = x.number;
  heard_wall_ = x.wall;
  undated_ = true;
  due_ = due_ || x.urgent;
  return true;
}

void heartbeat_exchange::date(moment now) {
  if (!std::exchange(undated_, false))
    return;
  heard_at_ = now.steady;
  // The peer has read its clock after the heartbeat that it confirms was sent.
  if (const auto wall = static_cast<std::int64_t>(heard_wall_);
      echoed_at_ >= now.steady - clock_delay_ms_max)
    clock_ = peer_clock{wall - heard_at_, wall - echoed_at_};
  if (probe_ && probe_->first <= echoed_) {
    note_round_trip(now.steady - probe_->second);
    probe_.reset();
  }
}

std::optional<peer_clock> heartbeat_exchange::clock(std::int64_t now) const {
  if (!clock_)
    return std::nullopt;
  return peer_clock{clock_->earliest + now, clock_->latest + now, alive()};
}

void heartbeat_exchange::note_round_trip(std::int64_t ms) {
  if (std::exchange(new_interval_, false))
    round_trips_.push_back(ms);
  round_trips_.back() = std::min(round_trips_.back(), ms);
  if (round_trips_.size() > probe_intervals_max)
    round_trips_.pop_front();
}

std::optional<std::int64_t> heartbeat_exchange::round_trip() const {
  if (round_trips_.empty())
    return std::nullopt;
  return std::ranges::min(round_trips_);
}

} // namespace jindou::cluster
