#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

namespace jindou::sim {

/// Returns the number in the environment variable `name`, or `otherwise` if the
/// variable is not set.
inline std::uint64_t setting(const char* name, std::uint64_t otherwise) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): no thread calls setenv
  auto value = std::getenv(name);
  return value == nullptr ? otherwise : std::stoull(value);
}

} // namespace jindou::sim
