#pragma once

#include "actors/pools/channel/intake/distribution.hpp"
#include "actors/pools/channel/intake/slow_mode.hpp"

namespace jindou::actors {

/// Applies slow mode and the cap of a public group in a channel actor, and
/// keeps typing notices from a crowd.
struct pace_handler {
  /// The step of the Distribute chain.
  static step check_pace(distribution& x);

  static slow_mode::rules pace_rules(const channel_state& self);
  static void settle_pace(channel_state& self, distribution& x);
  static void count_foreign(channel_state& self, const channel_news& x);

private:
  static void apply_pace(channel_state& self, distribution& x);
};

} // namespace jindou::actors
