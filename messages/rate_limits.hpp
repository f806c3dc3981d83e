#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>

/// Defines one constant for each row of `messages/rate_limits.def`, and the
/// forms of their values. Include it only where a limit is applied, so that a
/// new row recompiles few files.
namespace jindou::rate_limits {

constexpr std::uint32_t kib = 1'024;
constexpr std::uint32_t mib = 1'024 * kib;

/// The periods. `utc_day` begins at midnight UTC. `at_a_time` limits what
/// exists or runs at the same time.
constexpr std::chrono::milliseconds at_a_time{0};
constexpr std::chrono::milliseconds second = std::chrono::seconds{1};
constexpr std::chrono::milliseconds minute = std::chrono::minutes{1};
constexpr std::chrono::milliseconds hour = std::chrono::hours{1};
constexpr std::chrono::milliseconds utc_day = std::chrono::days{1};

/// A limit that no option changes.
struct fixed_limit {
  std::uint32_t amount = 0;
  std::chrono::milliseconds period{};
  /// The amount that passes at once, or 0 if the algorithm has no burst.
  std::uint32_t burst = 0;

  /// Returns the time in which one unit of the amount becomes free again.
  constexpr std::int64_t interval_ms() const {
    return period.count() / amount;
  }

  bool operator==(const fixed_limit&) const = default;
};

/// A limit that options set. It has no values, because code must read the
/// current options.
struct option_limit {};

/// A function that computes one value of a limit from that of another limit.
struct linear_function {
  std::uint32_t factor = 0;
  std::uint32_t extra = 0;

  constexpr std::uint32_t operator()(std::uint32_t x) const {
    return (factor * x) + extra;
  }

  /// Returns the same function with a result in units of `size`.
  constexpr linear_function in_units_of(std::uint32_t size) const {
    return {factor / size, extra / size};
  }
};

/// A limit that grows with the options of another limit.
struct derived_limit {
  linear_function amount;
  linear_function burst;
};

/// The forms of a value. `messages/rate_limits.def` explains them.
constexpr fixed_limit fixed(std::uint32_t amount,
                            std::chrono::milliseconds period,
                            std::uint32_t burst = 0) {
  return {amount, period, burst};
}

constexpr option_limit by_option(const char* /*amount*/,
                                 std::chrono::milliseconds /*period*/,
                                 const char* /*burst*/ = "") {
  return {};
}

constexpr option_limit by_interval(const char* /*option*/) {
  return {};
}

constexpr linear_function linear(std::uint32_t factor, std::uint32_t extra) {
  return {factor, extra};
}

constexpr derived_limit derived(option_limit /*base*/, linear_function amount,
                                linear_function burst) {
  return {amount, burst};
}

/// A smaller payload costs a pusher less than the RECV itself, and does not
/// count toward `user_delivered_bytes`.
constexpr std::size_t large_payload_bytes = 2 << 10;

#define JINDOU_LIMITS_SECTION(heading)
#define JINDOU_LIMIT(name, value, ...) inline constexpr auto name = value;
#define JINDOU_COST(name, amount, ...)                                         \
  inline constexpr std::size_t name = std::uint32_t{amount};
#include "messages/rate_limits.def"
#undef JINDOU_COST
#undef JINDOU_LIMIT
#undef JINDOU_LIMITS_SECTION

} // namespace jindou::rate_limits
