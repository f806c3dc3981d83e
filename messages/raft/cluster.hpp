#pragma once

#include "messages/actors.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/ids.hpp"
#include "messages/limits.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/raft/cache_validity.hpp"

#include <array>
#include <functional>
#include <memory>
#include <vector>

namespace jindou {

/// Who keeps one group here: whom to propose to and whom to ask.
struct group_ports {
  proposal_port host;
  read_port applier;
};

/// Where every key lives: slot -> group -> ports of this node. An immutable
/// snapshot, shared; a change of the map makes a new one.
struct slot_map {
  std::array<group_id, limits::slots> group_of{};
  std::vector<group_ports> groups; // by group_id
  std::shared_ptr<jindou::cache_validity> cache_validity;
  /// The way to the RAFT HOST. Empty on a node alone, which is never behind.
  std::function<void(barrier_ptr)> barrier;

  /// See `cache_validity::is_upgraded`.
  bool is_upgraded() const {
    return cache_validity->is_upgraded();
  }

  group_id group_of_hash(std::uint64_t hash) const {
    return group_of[slot_of(hash)];
  }

  group_id group_of_owner(data_owner owner) const {
    return owner.group_in(group_of);
  }

  const group_ports& ports_of_hash(std::uint64_t hash) const {
    return groups[group_of_hash(hash)];
  }
};

using slot_map_ptr = std::shared_ptr<const slot_map>;

/// Group of a slot in a cluster of `data_groups` groups: 1 + slot mod groups.
constexpr group_id initial_group_of(slot_id slot, std::uint32_t data_groups) {
  return 1 + slot % data_groups;
}

} // namespace jindou
