#pragma once

#include <algorithm>
#include <cstddef>

namespace jindou {

constexpr std::size_t parallel_parts_max = 8;

/// Returns into how many parts a node with `workers` workers splits work that
/// one thread cannot do at a high load, such as that of the applier. A small
/// server keeps one part, because each further part makes the batches smaller.
constexpr std::size_t parallel_parts(std::size_t workers) {
  return std::clamp<std::size_t>(workers / 2, 1, parallel_parts_max);
}

/// Returns which of a node's appliers applies the entries of a Raft group.
constexpr std::size_t applier_of_group(std::size_t group,
                                       std::size_t appliers) {
  return group % appliers;
}

} // namespace jindou
