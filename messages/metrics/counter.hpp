#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace jindou {

/// Identifies each counter of `counters.def`. The enum is not in `metrics.hpp`,
/// so that adding a counter recompiles only the files that use counters.
enum class counter : std::uint8_t {
#define JINDOU_COUNTER(id) id,
#include "messages/metrics/counters_without_help.def"
#undef JINDOU_COUNTER
  count, // The number of counters. It must stay last.
};

struct counter_info {
  std::string_view name; // The Prometheus name, "jindou_..._total".
  std::string_view help;
};

/// Returns the name and help text of every counter, in the order of the enum.
std::span<const counter_info> counter_infos();

} // namespace jindou
