#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>

/// Counts by duration: four buckets for each doubling, so that a quantile is
/// wrong by an eighth at most.
namespace jindou::durations {

using counts = std::array<std::uint64_t, 100>;

/// Bucket of a duration in whole units; the last one takes all that is longer.
constexpr std::size_t bucket_of(std::uint64_t units) {
  if (units < 4)
    return units;
  auto shift = static_cast<std::size_t>(std::bit_width(units)) - 3;
  return std::min(4 * shift + (units >> shift), counts{}.size() - 1);
}

/// The first duration that is too long for `bucket`.
constexpr std::uint64_t end_of(std::size_t bucket) {
  if (bucket < 4)
    return bucket + 1;
  return (bucket % 4 + 5) << (bucket / 4 - 1);
}

/// How many are shorter than `units`, which must be the end of a bucket.
inline std::uint64_t below(const counts& x, std::uint64_t units) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i + 1 < x.size() && end_of(i) <= units; ++i)
    sum += x[i];
  return sum;
}

/// The duration that a share `q` of all does not pass, in units; 0: there are
/// none.
inline double quantile(const counts& x, double q) {
  double all = 0;
  for (auto n : x)
    all += static_cast<double>(n);
  auto left = all * q;
  for (std::size_t i = 0; i < x.size(); ++i) {
    auto n = static_cast<double>(x[i]);
    if (n > 0 && n >= left) {
      auto begin = i == 0 ? 0.0 : static_cast<double>(end_of(i - 1));
      return begin + (static_cast<double>(end_of(i)) - begin) * left / n;
    }
    left -= n;
  }
  return 0;
}

} // namespace jindou::durations
