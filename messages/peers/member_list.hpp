#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/peers/peer_address.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace jindou {

/// The largest number of members of a cluster.
constexpr std::size_t cluster_members_max = 7;

/// A small number that all nodes use for a member, for example in bit masks. It
/// stays the same while the member is listed.
/// Shape: it is less than `cluster_members_max`.
using member_place = std::uint8_t;

/// The stages of a member's life. The values are stored, so never renumber
/// them.
enum class member_state : std::uint8_t {
  /// The member is a voter in its Raft groups.
  active,
  /// The cluster waits for a node with this id and an empty data directory.
  awaited,
  /// The node has connected. It catches up and becomes a voter.
  joining,
  /// The Raft groups remove the member. It then disappears from the list.
  leaving,
  /// The cluster accepts no node with this id until `member replace` is run.
  lost,
};

/// Returns the name of `x` as it is written above.
std::string_view to_string(member_state x);

/// One entry of the member list.
struct listed_member {
  /// The node id, and the address at which the other members reach the node.
  peer::address address;
  member_place place = 0;
  member_state state = member_state::active;
  /// The data directory that may act as this member. It is empty if it is not
  /// known. In the state `awaited`, it names the directory that is being
  /// replaced, which is no longer accepted.
  std::string data_uuid = {};
  /// The node must use a higher boot number than this one, because the groups
  /// drop proposals with a lower number than its predecessor's.
  std::uint64_t boot_above = 0;
  /// True if a shell command has set `address`. Otherwise it was copied from
  /// `cluster.members`, and a node's own option has priority.
  bool address_chosen = false;
  /// True while `member replace` is in progress.
  bool replacing = false;

  node_id node() const {
    return address.node;
  }

  /// True if the node with the data directory `uuid` is this member.
  bool runs_on(std::string_view uuid) const {
    return state != member_state::awaited && !data_uuid.empty()
           && data_uuid == uuid;
  }

  bool operator==(const listed_member&) const = default;
};

/// The members that a cluster should have. Raft group 0 stores the list, and
/// the leader of each group changes the group's own membership step by step
/// until it matches. Nodes also pass the list to each other, but only after it
/// is committed. A cluster at the first feature level has no list.
struct member_list {
  /// The key under which a `control_put` command stores the list in group 0.
  /// From the second feature level on, such a command is rejected unless it has
  /// the next `version`, so that concurrent changes cannot overwrite each
  /// other.
  static constexpr std::string_view name = "member-list";

  /// The first list has version 1, and each change adds 1.
  std::uint64_t version = 0;
  /// Identifies the cluster, even if another cluster has the same `cluster.id`.
  /// It is the UUID of a data directory from the first list, and never changes.
  std::string origin;
  /// Shape: it is not empty, and sorted by `place`. Node ids are unique.
  std::vector<listed_member> all;

  /// Returns the entry of a node, or null.
  const listed_member* find(node_id node) const;
  listed_member* find(node_id node);

  bool operator==(const member_list&) const = default;
};

/// A committed member list, or null if none is known.
using member_list_ptr = std::shared_ptr<const member_list>;

/// True if `x` should replace `known`: it is a later list of the same cluster,
/// or no list is known yet. Both can be null.
bool supersedes(const member_list_ptr& x, const member_list_ptr& known);

/// Encodes a list for the log, the store and the peers.
byte_vector encode(const member_list& x);

/// Decodes what `encode` has written. Returns null if the bytes are malformed.
member_list_ptr decode_member_list(byte_span bytes);

/// Returns the log record that stores `x`. The Raft host fills in the record's
/// header.
byte_vector record_of(const member_list& x);

/// Returns the list in the log record `rec`, or null if it stores none.
/// Shape: `record::has_head(rec)` must be true.
member_list_ptr member_list_in(byte_span rec);

} // namespace jindou
