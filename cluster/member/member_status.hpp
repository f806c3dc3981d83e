#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/raft.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::cluster {

/// The part of a node's state that changes rarely. A node sends it to a peer
/// when their link comes up and after each change, before anything that depends
/// on the change.
struct member_status {
  /// The state of the sender's replica of one group.
  struct row {
    /// It is 0 if the sender has no working replica.
    raft::replica_id replica = 0;
    /// If it is not 0, the sender leads the group and cannot send this entry,
    /// which the receiver lacks. The receiver then needs a snapshot.
    raft::log_index unavailable_entry = 0;
    /// True if the replica has no log entry and no membership.
    bool blank = false;
    /// True if the sender is the leader. It need not be ready, because it may
    /// need the receiver for its first commit.
    bool leads = false;
  };

  member_list_ptr list = {};
  /// True if the sender considers itself a voter in any group.
  bool votes = false;
  /// The round-trip time within which the sender reaches a majority.
  std::uint16_t majority_rtt_ms = 0;
  raft_snapshot::copy copy = {};
  /// One row for each group, indexed by group id.
  std::vector<row> rows = {};
  /// See `roster::target_level`.
  feature_level target_level = first_feature_level;
  member_profile_ptr profile = {};
};

byte_vector encode(const member_status& x);

/// Decodes a status, or returns no value if it is malformed. Trailing bytes are
/// ignored, so that later versions can add fields.
std::optional<member_status> decode_status(byte_span bytes);

} // namespace jindou::cluster
