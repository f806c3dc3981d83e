#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The first message on every connection. It describes the sending node, so
/// that the peer can decide whether to accept the link.
struct handshake {
  /// The role of the sender's replica in its own newest membership. The values
  /// are part of the wire protocol.
  enum class role : std::uint8_t { none, learner, voter };

  struct group {
    std::uint64_t replica = 0;
    /// The replica id that the receiving node has as a voter of this group,
    /// according to the sender. It is 0 if the sender knows no such voter.
    std::uint64_t yours = 0;
    /// The number of voters in the group's current membership. It is 0 on a
    /// replica that has not received a membership yet.
    std::uint8_t voters = 0;
    /// `last` is the last index of the sender's log. `your_applied` is the
    /// applied index that the peer last reported to the sender.
    std::uint64_t last = 0, your_applied = 0;
    /// The fields from here on exist since protocol 2.
    handshake::role role = handshake::role::none;
    /// The log index of the sender's newest membership, and that of the newest
    /// membership that it has applied.
    std::uint64_t members_at = 0, applied_members_at = 0;
  };

  /// The feature levels at which the sender can work. The level is also the
  /// version of the protocol between nodes. `level_max` is the highest level
  /// that the sender's program knows. `level_min` rises when the sender has
  /// data that a program without that level would misread. Shape: each takes 16
  /// bits on the wire.
  feature_level level_min = first_feature_level;
  feature_level level_max = newest_feature_level;
  node_id node = 0;
  /// The id of the node that the sender expects at the other end.
  node_id to = 0;
  std::string cluster_id;
  /// The unique id of the sender's data directory.
  std::string data_uuid;
  /// Identifies the cluster that the sender's log comes from: the `data_uuid`
  /// of the node that created the cluster (the bootstrap node). Empty if the
  /// sender has not joined a cluster yet.
  std::string founder_uuid;
  std::uint64_t boot = 0;
  /// A random number. It distinguishes two processes that run on copies of the
  /// same data directory.
  std::uint64_t process = 0;
  /// The node ids in the order of `cluster.members`. The first one is the
  /// bootstrap node. They are ignored if one of the two nodes has a `list`.
  std::vector<node_id> members;
  /// True if the sender's log cannot be replayed from the first entry, so a new
  /// member must start from a copy of its data.
  bool hands_out_copies = false;
  /// True if the sender's store is new and has not received any log entry.
  bool blank = false;
  /// The state of each Raft group, indexed by group id.
  std::vector<group> groups;
  /// The newest member list that the sender knows, or null. It exists since
  /// protocol 2.
  member_list_ptr list;
};

/// False also if one of the programs is older than the last release.
bool have_common_protocol(const handshake& a, const handshake& b);

/// Returns `other` if it supersedes `known`, and otherwise `known`.
member_list_ptr newer_list(const member_list_ptr& known,
                           const member_list_ptr& other);

/// Returns the handshake to send to node `to`: a copy of `x` with the current
/// member list, the target level and the state of each Raft group, taken from
/// `now`. The states of quarantined groups are not updated.
handshake up_to_date(handshake x, const raft_snapshot& now, node_id to);

byte_vector encode(const handshake& x);

/// Decodes a handshake, or returns no value if it is malformed. If the sender
/// has no protocol version in common with this node, only the version range and
/// `node` are decoded.
std::optional<handshake> decode_handshake(byte_span bytes);

} // namespace jindou::cluster::link
