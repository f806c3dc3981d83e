#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// The version of the protocol between nodes. It covers the messages of all
/// services.
constexpr std::uint16_t protocol = 1;

/// The first message on every connection. It describes the sending node, so
/// that the peer can decide whether to accept the link.
struct handshake {
  struct group {
    std::uint64_t replica = 0;
    /// The replica id that the receiving node has as a voter of this group,
    /// according to the sender. It is 0 if the sender knows no such voter.
    std::uint64_t yours = 0;
    /// The number of voters in the group's current membership. It is 0 on a
    /// learner, and 1 on the bootstrap node until the bootstrap is complete.
    std::uint8_t voters = 0;
    /// `last` is the last index of the sender's log. `your_applied` is the
    /// applied index that the peer last reported to the sender.
    std::uint64_t last = 0, your_applied = 0;

    bool operator==(const group&) const = default;
  };

  std::uint16_t protocol_min = protocol, protocol_max = protocol;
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
  /// bootstrap node.
  std::vector<node_id> members;
  /// True if the sender's log cannot be replayed from the first entry, so a new
  /// member must start from a copy of its data.
  bool hands_out_copies = false;
  /// True if the sender's store is new and has not received any log entry.
  bool blank = false;
  /// The state of each Raft group, indexed by group id.
  std::vector<group> groups;

  bool operator==(const handshake&) const = default;
};

/// Returns the name of a node for messages, such as "node 3".
std::string name_of(node_id node);

/// Returns the handshake to send to node `to`: a copy of `x` with the current
/// state of each Raft group, taken from `now`. The states of quarantined groups
/// are not updated.
handshake up_to_date(handshake x, const raft_snapshot& now, node_id to);

byte_vector encode(const handshake& x);

/// Decodes a handshake, or returns no value if it is malformed. If the sender
/// has no protocol version in common with this node, only the version range and
/// `node` are decoded.
std::optional<handshake> decode_handshake(byte_span bytes);

/// Returns the reason why the two nodes must not be linked, or "" if they may
/// be. Both nodes compute the same text.
std::string objection(const handshake& a, const handshake& b);

/// Compares the new handshake `fresh` with `former`, the last accepted
/// handshake with the same node id. Returns the reason to reject `fresh`, or
/// "". This detects duplicate node ids and data directories that were copied or
/// rolled back.
/// Shape: `objection` has already accepted `own` and `fresh`.
std::string objection_to_successor(const handshake& own,
                                   const handshake& former,
                                   const handshake& fresh,
                                   bool former_is_linked);

/// Detects that this node created the cluster, but now runs on an older copy of
/// its data directory. True if `own` is the bootstrap node and considers itself
/// the only voter of a group, while `other` knows that the group has several
/// voters. Any write that this node acknowledged would then be lost.
bool is_rolled_back(const handshake& own, const handshake& other);

} // namespace jindou::cluster::link
