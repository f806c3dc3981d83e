#pragma once

#include "cluster/given_ids.hpp"
#include "cluster/host_options.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou::cluster {

/// Keeps the message ids of different leaders in order while they are ahead of
/// the clock. Conversations are sorted by these ids. Ids never decrease, so
/// they stay ahead after most clocks were ahead, or after a node of an earlier
/// release had a wrong clock. Each leader then continues above the highest id
/// that it has received from another one.
class id_follower {
public:
  /// Notes an id that another node has assigned.
  void saw(message_id id) {
    highest_ = std::max(highest_, id);
  }

  /// Advances `ids` beyond the noted ids, if the clock alone does not do that.
  /// Call this before assigning ids.
  void follow(id_generator& ids, moment now) {
    const auto ahead = id_generator::milliseconds_of(highest_)
                       - static_cast<std::int64_t>(now.wall);
    if (highest_ == passed_ || ahead <= ahead_ms_min || paid_to_ > now.steady)
      return;
    paid_to_ = std::max(paid_to_, now.steady - burst_ms) + step_ms;
    passed_ = highest_;
    pass_id(ids, highest_, 0);
  }

private:
  /// Correct clocks differ by less than this.
  static constexpr std::int64_t ahead_ms_min = 250;

  /// Each step advances the ids by up to 1 ms. A node takes one step per
  /// `step_ms` on average, so that the clock catches up under any load. It can
  /// save steps for `burst_ms`.
  static constexpr std::int64_t step_ms = 10, burst_ms = 10'000;

  message_id highest_ = 0, passed_ = 0;
  std::int64_t paid_to_ = -burst_ms;
};

} // namespace jindou::cluster
