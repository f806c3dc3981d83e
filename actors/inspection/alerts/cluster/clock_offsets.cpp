#include "actors/inspection/alerts/cluster/clock_offsets.hpp"

#include <cstdlib>

namespace jindou::actors::inspection {

clock_offset clock_offset_among(std::span<const raft_snapshot::member> all,
                                const raft_snapshot::member& x) {
  int lead = 0;
  clock_offset largest;
  for (const auto& other : all) {
    if (!other.alive)
      continue;
    lead += std::abs(other.clock_offset_ms) <= clock_offset_ms_max ? 1 : -1;
    if (const auto ms = x.clock_offset_ms - other.clock_offset_ms;
        std::abs(ms) > std::abs(largest.ms))
      largest = {ms, other.listed.node()};
  }
  return x.alive && lead <= 0 && largest.from != 0
           ? largest
           : clock_offset{x.clock_offset_ms};
}

} // namespace jindou::actors::inspection
