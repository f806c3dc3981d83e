#pragma once

#include <array>
#include <cmath>
#include <cstdint>
#include <cstdio>
#include <string>

/// Functions that format numbers for the cells of a `table`.
namespace jindou::actors::inspection {

inline std::string with_one_decimal(double x) {
  std::array<char, 64> text{};
  std::snprintf(text.data(), text.size(), "%.1f", x);
  return text.data();
}

/// Converts seconds to a duration cell, which is in nanoseconds. 0 means that
/// there were no measurements, and gives an empty cell.
inline std::string duration_of(double seconds) {
  return seconds > 0 ? std::to_string(std::llround(seconds * 1e9))
                     : std::string{};
}

} // namespace jindou::actors::inspection
