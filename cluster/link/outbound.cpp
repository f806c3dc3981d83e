#include "cluster/link/outbound.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster::link {

bool outbound::send(piece x) {
  if (x.record.body.size() > bounds_.record_bytes_max)
    return false;
  auto& to = lanes_[static_cast<std::size_t>(x.record.lane)];
  // Send at once if flow control allows it. The record cannot overtake a queued
  // one, because `allow` drains the queue whenever the limit rises.
  if (x.record.lane == peer::lane::control || to.sent < to.limit) {
    to.sent += cost_of(x.record);
    ready_.push_back(std::move(x));
    return true;
  }
  if (to.queued + cost_of(x.record) > bounds_.queue_bytes_max)
    return false;
  to.queued += cost_of(x.record);
  to.queue.push_back(std::move(x));
  return true;
}

void outbound::allow(const lane_bytes& limits) {
  for (std::size_t i = 0; i < lanes_.size(); ++i) {
    auto& x = lanes_[i];
    // Distrust a flow control limit that is more than one window beyond the
    // bytes sent. The peer cannot have processed more than was sent.
    auto limit = std::min(limits[i], x.sent + bounds_.window[i]);
    if (limit <= x.limit)
      continue;
    x.limit = limit;
    x.idle_ticks = 0;
    for (; !x.queue.empty() && x.sent < x.limit; x.queue.pop_front()) {
      x.sent += cost_of(x.queue.front().record);
      x.queued -= cost_of(x.queue.front().record);
      ready_.push_back(std::move(x.queue.front()));
    }
  }
}

void outbound::tick() {
  for (std::size_t i = 0; i < lanes_.size(); ++i)
    if (lanes_[i].limit < lanes_[i].sent + bounds_.window[i])
      ++lanes_[i].idle_ticks;
}

std::array<bool, peer::lane_count> outbound::open() const {
  // The first lane carries control messages, which flow control never blocks.
  std::array<bool, peer::lane_count> res{true};
  for (std::size_t i = 1; i < lanes_.size(); ++i)
    res[i] = lanes_[i].sent < lanes_[i].limit
             && lanes_[i].idle_ticks <= bounds_.stall_ticks;
  return res;
}

void outbound::describe(peer::link_status& to) const {
  for (std::size_t i = 0; i < lanes_.size(); ++i) {
    auto& x = lanes_[i];
    to.credit[i] = x.limit - std::min(x.limit, x.sent);
    to.queued[i] = x.queued;
    to.stalled = to.stalled || x.idle_ticks > bounds_.stall_ticks;
  }
}

} // namespace jindou::cluster::link
