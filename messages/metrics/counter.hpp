#pragma once

#include <cstdint>
#include <span>
#include <string_view>

namespace jindou {

/// Every plain counter of `counters.def`. It is kept out of `metrics.hpp`, so
/// that a new counter recompiles only the files that count.
enum class counter : std::uint8_t {
#define JINDOU_COUNTER(id, name, help) id,
#include "messages/metrics/counters.def"
#undef JINDOU_COUNTER
  count, // last: how many there are
};

struct counter_info {
  std::string_view name; // Prometheus name, "jindou_..._total"
  std::string_view help;
};

/// Names and meaning of all counters, in the order of the enum.
std::span<const counter_info> counter_infos();

} // namespace jindou
