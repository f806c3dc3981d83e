#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

namespace jindou::sim {

/// Returns the number in an environment variable.
inline std::uint64_t setting(const char* name, std::uint64_t otherwise) {
  // NOLINTNEXTLINE(concurrency-mt-unsafe): nobody sets the environment
  auto value = std::getenv(name);
  return value == nullptr ? otherwise : std::stoull(value);
}

} // namespace jindou::sim
