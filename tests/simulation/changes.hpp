#pragma once

#include "cluster/raft/member_change.hpp"
#include "tests/simulation/node.hpp"
#include "tests/simulation/profile.hpp"

#include <optional>
#include <span>
#include <vector>

namespace jindou::sim {

/// True if a majority of the voters in `members` still have their disks, even
/// without the replica `except`. `all` holds every node.
bool viable(std::span<const node* const> all,
            const std::vector<raft::member>& members, replica_id except = 0);

/// Returns a random change for the leader `who`. The Raft core may have to
/// reject it. The change never leaves a group that is not `viable`.
std::optional<raft::member_change>
random_change(std::span<const node* const> all, const node& who, dice& chance);

/// Returns the next change that removes a replica with a lost disk or promotes
/// a learner. Returns nothing if all members that `who` lists are live voters.
std::optional<raft::member_change>
repairing_change(std::span<const node* const> all, const node& who);

} // namespace jindou::sim
