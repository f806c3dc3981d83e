#include "apps/node/wiring/users/erasure_options.hpp"

#include "apps/node/wiring/node_core.hpp"

#include <algorithm>

namespace jindou::app {

bool holds_data(member_state x) {
  return x != member_state::awaited && x != member_state::lost;
}

std::vector<node_id> data_holders(const cluster::host_port* cluster,
                                  node_id own_id) {
  std::vector<node_id> res;
  if (const auto status = cluster != nullptr ? cluster->snapshot() : nullptr)
    for (const auto& x : status->members)
      if (x.listed.node() != own_id && holds_data(x.listed.state))
        res.push_back(x.listed.node());
  res.push_back(own_id);
  return res;
}

std::uint64_t applied_sum_of(const storage::store_health& x,
                             std::size_t groups) {
  std::uint64_t res = 0;
  for (std::size_t group = 1; group < groups; ++group)
    res += x.applied[group];
  return res;
}

bool has_erased_since(const storage::store_health& x, std::int64_t applied_ms) {
  const std::int64_t erased_to = x.erased_to_ms;
  return erased_to > applied_ms && erased_to <= wall_clock_ms()
         && x.search_erased_to_ms > applied_ms;
}

/// Reading leaves a third of the time to WAL checkpoints and other threads.
std::chrono::nanoseconds pause_after(const storage::removal_step& x,
                                     std::chrono::nanoseconds took,
                                     const erasure_options& by) {
  const auto& chosen = by.config->retention;
  return std::max<std::chrono::nanoseconds>(
    took / 2, x.time_at(std::max(chosen.delete_rate, chosen.rate)));
}

} // namespace jindou::app
