#pragma once

#include <algorithm>
#include <cstring>
#include <random>
#include <span>

namespace jindou::bench {

/// Fills `to` with new random bytes, which no server can compress.
inline void fill_randomly(std::span<char> to) {
  thread_local std::mt19937_64 random{std::random_device{}()};
  while (!to.empty()) {
    const auto word = random();
    const auto bytes = std::min(sizeof word, to.size());
    std::memcpy(to.data(), &word, bytes);
    to = to.subspan(bytes);
  }
}

} // namespace jindou::bench
