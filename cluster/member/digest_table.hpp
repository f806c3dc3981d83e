#pragma once

#include "cluster/host_options.hpp"
#include "messages/raft/raft.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>

namespace jindou::cluster {

/// The digests that the replicas of one group had at their latest marks.
class digest_table {
public:
  /// What a new digest shows.
  struct finding {
    /// A member whose digest is not the own. Each is named once.
    std::optional<member_place> differs;
    /// A majority agrees on another than the own.
    bool odd = false;
  };

  digest_table(std::size_t members, member_place self)
      : members_(members), self_(self) {
    // nop
  }

  /// Takes the digest of a member, this one or another.
  finding note(member_place who, raft::log_index index, std::uint64_t digest);

private:
  using digests = std::array<std::optional<std::uint64_t>, members_max>;

  std::size_t members_;
  member_place self_;
  std::map<raft::log_index, digests> marks_;
  std::array<bool, members_max> named_{};
};

} // namespace jindou::cluster
