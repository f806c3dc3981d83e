#pragma once

#include "apps/bench/network/conductor.hpp"
#include "apps/bench/results/figure.hpp"

#include <cstdint>
#include <string>

namespace jindou::bench {

struct product_pools_options {
  plan when;
  /// It is made for the run, and removed after it.
  std::string data_dir = "build/bench/pools-product";
  /// Stored messages per second. Ten times as many users are online.
  std::uint32_t rate = 2'000;
};

/// Runs the messages of the chat load with their read marks and notices on a
/// whole node in this process. Only the set-up uses sockets. Reports how busy
/// the applier is, and the rate at which it would be full.
/// Errors: says in `fault` why there is no figure.
report run_product_pools(const product_pools_options& options,
                         std::string& fault);

} // namespace jindou::bench
