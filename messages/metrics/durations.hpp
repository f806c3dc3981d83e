#pragma once

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>

/// A histogram of durations. It has four buckets for each doubling of the
/// duration, so a quantile has an error of at most one eighth.
namespace jindou::durations {

using counts = std::array<std::uint64_t, 100>;

/// Returns the bucket for a duration in whole units. The last bucket also holds
/// all longer durations.
constexpr std::size_t bucket_of(std::uint64_t units) {
  if (units < 4)
    return units;
  auto shift = static_cast<std::size_t>(std::bit_width(units)) - 3;
  return std::min(4 * shift + (units >> shift), counts{}.size() - 1);
}

/// Returns the exclusive upper limit of `bucket`: the shortest duration that is
/// too long for it.
constexpr std::uint64_t end_of(std::size_t bucket) {
  if (bucket < 4)
    return bucket + 1;
  return (bucket % 4 + 5) << (bucket / 4 - 1);
}

/// Returns the number of durations that are shorter than `units`. `units` must
/// be the upper limit of a bucket (see `end_of`).
inline std::uint64_t below(const counts& x, std::uint64_t units) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i + 1 < x.size() && end_of(i) <= units; ++i)
    sum += x[i];
  return sum;
}

/// Returns the `q` quantile in units: the duration that the fraction `q` of all
/// durations does not exceed. Returns 0 if the histogram is empty.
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
