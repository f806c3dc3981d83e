#pragma once

#include "cluster/host_options.hpp"
#include "messages/raft/raft.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

namespace jindou::cluster {

/// Detects a replica whose state has diverged from the others. The table keeps
/// the recent state checksums (digests) of all replicas of one Raft group, and
/// compares those for the same log index.
class digest_table {
public:
  /// The result of comparing the digests at one log index.
  struct finding {
    /// A member whose digest differs from the local one. Each member is
    /// reported only once.
    std::optional<member_place> differs;
    /// True if a majority agrees on a digest that differs from the local one.
    bool odd = false;
  };

  explicit digest_table(member_place self) : self_(self) {
    // nop
  }

  /// Forgets the digests of member `who`, because it has a new replica.
  void forget(member_place who);

  /// Records the digest of member `who` at `index` and compares it with the
  /// others. `who` is this node, or a peer that is one of the `voters`.
  finding note(member_place who, raft::log_index index, std::uint64_t digest,
               std::size_t voters);

private:
  using digests = std::array<std::optional<std::uint64_t>, cluster_members_max>;

  member_place self_;
  std::map<raft::log_index, digests> marks_;
  std::array<bool, cluster_members_max> named_{};
};

} // namespace jindou::cluster
