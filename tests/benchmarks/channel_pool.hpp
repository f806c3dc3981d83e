#pragma once

#include "apps/bench/network/conductor.hpp"
#include "apps/bench/results/figure.hpp"

#include <cstdint>

namespace jindou::bench {

struct channel_pool_options {
  plan when;
  unsigned channels = 10'000;
  /// Messages in flight at once.
  std::uint64_t window = 8'192;
  /// See `pool_driver`.
  std::uint64_t events = 0;
};

/// Measures the channel pool alone: its directory and its actors, with every
/// handler of their chain. Each channel is a one-to-one chat. One actor on a
/// thread of its own replaces the log, and applies each proposal at once. So a
/// message needs two runs of its channel actor, as in a node.
report run_channel_pool(const channel_pool_options& options);

} // namespace jindou::bench
