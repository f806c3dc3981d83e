#include "cluster/member/lead_backoff.hpp"

#include <array>
#include <utility>

namespace jindou::cluster {

namespace {

/// The wait in ticks, indexed by the number of losses.
constexpr std::array<std::uint64_t, 5> waits{20, 20, 100, 500, 2'400};

constexpr std::uint64_t forget_ticks = 3'600;

/// A shorter impairment moves no leadership. It is normal on a busy machine,
/// and while the members notice one after the other that a node has failed.
constexpr std::uint64_t impaired_ticks_min = 15;

} // namespace

void lead_backoff::tick(peer_state now) {
  if (now == peer_state::up) {
    impaired_ticks_ = 0;
    counted_ = false;
    if (++up_ticks_ % forget_ticks == 0 && losses_ > 0)
      --losses_;
    return;
  }
  if (now == peer_state::impaired && ++impaired_ticks_ < impaired_ticks_min)
    return;
  auto was_up = std::exchange(up_ticks_, 0) > 0;
  if (now == peer_state::isolated) {
    // The links of an isolated node rarely fail in the same tick.
    losses_ -= std::exchange(counted_, false) ? 1U : 0U;
  } else if (was_up && now != peer_state::stopped
             && losses_ + 1 < waits.size()) {
    ++losses_;
    counted_ = true;
  }
}

std::uint64_t lead_backoff::wait_ticks() const {
  return waits[losses_];
}

} // namespace jindou::cluster
