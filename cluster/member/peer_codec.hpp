#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/raft/raft_peer.hpp"

#include <compare>
#include <cstdint>
#include <span>
#include <vector>

/// The records of `peer::service::raft`. Numbers are little-endian.
namespace jindou::cluster {

/// Wire values. The last two hold any number of items, of any groups.
enum class raft_record : std::uint8_t {
  heartbeat = 1,
  messages = 2,
  proposals = 3
};

/// Where an operator wants a group to be led. The higher of two counts.
struct lead_wish {
  std::uint32_t serial = 0;
  /// 0: wherever it belongs.
  node_id node = 0;

  auto operator<=>(const lead_wish&) const = default;
};

/// What a beat says of one group.
struct group_row {
  /// Term 0: the sender's replica takes no part.
  raft::heartbeat_row raft;
  raft::log_index applied = 0;
  raft::log_index digest_index = 0;
  std::uint64_t digest = 0;
  lead_wish wish;
  bool has_read_lease = false;
  /// The sender does not want to lead it.
  bool declines = false;
  /// The sender leads and takes proposals; the rest is of such a one.
  bool ready = false;
  /// Nothing above `raft.commit` was committed when the echoed beat came.
  bool leased = false;
  /// The receiver's last number in the log.
  std::uint64_t taken = 0;
  /// As in `grant`.
  std::uint16_t read_lease_ms = 0;
  std::uint8_t excused = 0;
  raft::log_index in_force = 0;
};

/// What each node tells each other one, ten times a second and when asked.
struct heartbeat {
  /// Rises, also over restarts.
  std::uint64_t number = 0;
  /// Of the last beat that came from the receiver on this link, or 0.
  std::uint64_t echo = 0;
  /// Units: ms since 1970.
  std::uint64_t wall = 0;
  /// Bytes that came on this link in the lanes `append` and `request`.
  std::uint64_t appends_read = 0, requests_read = 0;
  /// Peers that answer the sender.
  std::uint8_t hears = 0;
  /// Asks for a beat at once.
  bool urgent = false;
  /// Asks for a beat when the receiver has applied what the sender has.
  bool report = false;
  /// The sender wants no lead.
  bool unfit = false;
  /// Its store takes nothing new.
  bool full = false;
  /// By group.
  std::vector<group_row> rows = {};
};

/// A message without `from` and `to`, which the link tells.
struct group_message {
  group_id group = 0;
  raft::message message;
};

/// Numbered records on their way to the leader.
struct group_proposals {
  group_id group = 0;
  std::vector<byte_span> records;
};

/// Each appends one item to `out`.
void encode(const heartbeat& x, byte_vector& out);
void encode(group_id group, const raft::message& x, byte_vector& out);
void encode(group_id group, std::span<const byte_span> proposals,
            byte_vector& out);

/// Reads a whole record; returns whether it is well-formed.
bool decode(byte_span bytes, heartbeat& x);

/// Reads the next item; returns whether it has the shape that a core asks for.
/// Entries get a block of their own: a quiet group would keep whole frames.
bool decode(le_reader& in, group_message& x);

/// Reads the next item; returns whether its records are whole and numbered by
/// `from`. They point into what is read.
bool decode(le_reader& in, node_id from, group_proposals& x);

} // namespace jindou::cluster
