#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>
#include <cstdint>
#include <vector>

namespace jindou {

/// The parts of `record::head::proposal`. A node counts 1, 2, 3, ... in each
/// group and boot.
struct proposal_number {
  node_id node = 0;
  std::uint64_t boot = 0;
  std::uint64_t count = 0;

  static constexpr proposal_number of(std::uint64_t packed) {
    return {static_cast<node_id>(packed >> 54), packed >> 36 & 0x3'ffff,
            packed & 0xf'ffff'ffff};
  }

  constexpr std::uint64_t packed() const {
    return connection_id_of(node, boot, count);
  }
};

/// The last proposal of each node that a group has carried out. Whoever walks
/// the same log with it, host or applier, takes the same entries: each number
/// once, and in order.
struct proposal_marks {
  /// Shape: packed, sorted, one for each node that has proposed.
  std::vector<std::uint64_t> last;

  /// Returns boot and count 0 for a node that has none.
  proposal_number of(node_id node) const {
    for (auto x : last)
      if (proposal_number::of(x).node == node)
        return proposal_number::of(x);
    return {node, 0, 0};
  }

  /// Says whether an entry is to be carried out, and counts it then. One
  /// without a number always is.
  bool take(std::uint64_t packed) {
    if (packed == 0)
      return true;
    auto x = proposal_number::of(packed);
    auto mark = of(x.node);
    auto next = x.boot == mark.boot ? mark.count + 1 : 1;
    JINDOU_MUTANT_POINT("any-higher-number", next = std::max(next, x.count));
    if (x.boot < mark.boot || x.count != next)
      return false;
    auto at = std::lower_bound(last.begin(), last.end(), mark.packed());
    if (mark.count == 0)
      last.insert(at, packed);
    else
      *at = packed;
    return true;
  }

  bool operator==(const proposal_marks&) const = default;
};

} // namespace jindou
