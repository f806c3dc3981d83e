#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster::link {

/// Of all that nodes say to each other.
constexpr std::uint16_t protocol = 1;

/// What a node says of itself first on every connection.
struct handshake {
  struct group {
    std::uint64_t replica = 0;
    /// The replica that is known here as the voter on the greeted node; or 0.
    std::uint64_t yours = 0;
    /// Of the membership in force: 0 at a guest, 1 until the founding.
    std::uint8_t voters = 0;
    /// The end of its log, and what it has heard the greeted node has applied.
    std::uint64_t last = 0, your_applied = 0;

    bool operator==(const group&) const = default;
  };

  std::uint16_t protocol_min = protocol, protocol_max = protocol;
  node_id node = 0;
  /// Whom it means to greet.
  node_id to = 0;
  std::string cluster_id;
  /// Names the data directory.
  std::string data_uuid;
  /// That of the founder whose log it has taken; empty: none yet.
  std::string founder_uuid;
  std::uint64_t boot = 0;
  /// Random; tells two processes apart that run on copies of one directory.
  std::uint64_t process = 0;
  /// As configured; the first founds.
  std::vector<node_id> members;
  /// Its log cannot be replayed from the first entry.
  bool hands_out_copies = false;
  /// Its store has not had an entry yet.
  bool blank = false;
  /// By id.
  std::vector<group> groups;

  bool operator==(const handshake&) const = default;
};

/// Returns "node 3".
std::string name_of(node_id node);

/// Fills in how the groups are `now`, for the node `to`. Those that are set
/// aside stay as they are.
handshake up_to_date(handshake x, const raft_snapshot& now, node_id to);

byte_vector encode(const handshake& x);

/// Shape: of one without a common protocol only that and `node` are read.
std::optional<handshake> decode_handshake(byte_span bytes);

/// Returns why two nodes must not be linked, the same words on both; or "".
std::string objection(const handshake& a, const handshake& b);

/// The same for what only this node knows: the `former` greeting under the id
/// of `fresh`. Shape: there is no `objection`.
std::string objection_to_successor(const handshake& own,
                                   const handshake& former,
                                   const handshake& fresh,
                                   bool former_is_linked);

/// Says whether `own` takes itself for the sole voter of a group that `other`
/// knows to be founded: whatever it acknowledges would be lost.
bool is_rolled_back(const handshake& own, const handshake& other);

} // namespace jindou::cluster::link
