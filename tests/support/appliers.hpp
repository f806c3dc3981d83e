#pragma once

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <random>
#include <stdexcept>
#include <string>
#include <string_view>

namespace jindou::test {

/// Returns the variable APPLIERS, or an empty string (tests/README.md).
inline std::string_view given_appliers() {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  const auto* text = std::getenv("APPLIERS");
  return text == nullptr ? "" : text;
}

/// Returns the number of appliers for a node of a test, 1 or 4. Unless APPLIERS
/// names it, it follows from `key`, in the same way on every machine.
inline std::size_t appliers_for(std::string_view key) {
  const auto given = given_appliers();
  if (given == "1" || given == "4")
    return given == "1" ? 1 : 4;
  if (!given.empty() && given != "other")
    throw std::invalid_argument{"APPLIERS must be 1, 4 or other"};
  // Unlike std::hash, this algorithm is defined by the standard.
  std::seed_seq bytes(key.begin(), key.end());
  std::uint32_t hash = 0;
  bytes.generate(&hash, &hash + 1);
  return (hash >> 16U) % 2 == (given.empty() ? 0 : 1) ? 4 : 1;
}

inline std::size_t appliers_for(std::uint64_t seed) {
  return appliers_for(std::to_string(seed));
}

/// Returns the `scheduler.max-threads` that gives a node this many appliers.
constexpr std::size_t workers_for(std::size_t appliers) {
  return 2 * appliers;
}

/// Returns the words that a command needs to repeat the choices of this run.
inline std::string appliers_prefix() {
  const std::string given{given_appliers()};
  return given.empty() ? "" : "APPLIERS=" + given + ' ';
}

} // namespace jindou::test
