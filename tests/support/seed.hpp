#pragma once

#include "tests/support/number_of.hpp"

#include <cstdint>
#include <iostream>
#include <random>

namespace jindou::test {

/// Returns the seed in an environment variable, or a random one. It prints the
/// seed at once, so that a test which hangs or crashes can be repeated too.
inline std::uint32_t drawn_seed(const char* variable = "JINDOU_SEED") {
  const auto res
    = static_cast<std::uint32_t>(number_of(variable, std::random_device{}()));
  std::cout << variable << '=' << res << std::endl;
  return res;
}

} // namespace jindou::test
