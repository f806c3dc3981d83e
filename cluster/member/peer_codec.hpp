#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/raft/raft_peer.hpp"

#include <compare>
#include <cstdint>
#include <span>
#include <vector>

/// The wire format of the Raft messages, heartbeats and forwarded proposals
/// that nodes exchange. All numbers are little-endian.
namespace jindou::cluster {

/// The record types, with their values on the wire. Old releases used 3. A
/// record of `messages` or `timed_proposals` holds any number of items, which
/// can belong to different groups.
enum class raft_record : std::uint8_t {
  heartbeat = 1,
  messages = 2,
  status = 4,
  chunk_request = 5,
  chunk_response = 6,
  /// Forwarded proposals, with a `forwarded_deadline` in front of each item.
  timed_proposals = 7,
  /// A `pace_report`. Release 0.11.0 skips it, and sends none.
  pace = 8,
};

/// An operator's choice of the leader of a group. If two nodes have different
/// choices, the one that compares higher wins.
struct lead_wish {
  std::uint32_t serial = 0;
  /// The chosen node, or 0 for the default leader of the group.
  node_id node = 0;

  auto operator<=>(const lead_wish&) const = default;
};

/// The state of one group in a heartbeat.
struct group_row {
  /// The Raft state of the sender. Term 0 means that the sender's replica does
  /// not take part, for example because it is quarantined.
  raft::heartbeat_row raft;
  raft::log_index applied = 0;
  raft::log_index digest_index = 0;
  std::uint64_t digest = 0;
  lead_wish wish;
  bool has_read_lease = false;
  /// True if the sender does not want to lead this group.
  bool declines = false;
  /// True if the sender is the leader and accepts proposals. The following
  /// fields are set only in that case.
  bool ready = false;
  /// True if the sender holds a leader lease, during which no other leader can
  /// be elected. This proves that `raft.commit` was up to date when the sender
  /// got the heartbeat that it confirms in `heartbeat::echo`.
  bool has_leader_lease = false;
  /// Acknowledges the proposals that the receiver has forwarded to this leader.
  /// It is the number of the last one that the leader has appended to its log.
  std::uint64_t taken = 0;
  /// The next three fields carry the read lease that the leader grants to the
  /// receiver, which allows the receiver to use cached data. They are described
  /// in `grant`.
  std::uint16_t read_lease_ms = 0;
  std::uint8_t excused = 0;
  raft::log_index visible_index = 0;
};

/// The status that each node sends to every other node, ten times per second
/// and on request.
struct heartbeat {
  /// The number of this heartbeat. Numbers always increase, even across
  /// restarts.
  std::uint64_t number = 0;
  /// The number of the last heartbeat that the sender got from the receiver on
  /// this connection, or 0.
  std::uint64_t echo = 0;
  /// The sender's wall clock time.
  /// Units: ms since 1970.
  std::uint64_t wall = 0;
  /// Acknowledgements for flow control: how many bytes of Raft appends and of
  /// forwarded proposals the sender has read on this connection.
  std::uint64_t appends_read = 0, requests_read = 0;
  /// The number of peers that respond to the sender in time.
  std::uint8_t hears = 0;
  /// True if the receiver should reply with a heartbeat immediately.
  bool urgent = false;
  /// True if the receiver should send a heartbeat as soon as it has applied all
  /// entries that the sender has applied.
  bool report = false;
  /// True if the sender does not want to lead any group.
  bool unfit = false;
  /// True if the sender's store accepts no new entries.
  bool full = false;
  /// One row for each group, indexed by group id.
  std::vector<group_row> rows = {};
};

/// A Raft message with its group. The fields `from` and `to` are not
/// transmitted, because the receiver knows them from the connection.
struct group_message {
  group_id group = 0;
  raft::message message;
};

/// Numbered proposal records that a node forwards to the leader of a group.
struct group_proposals {
  group_id group = 0;
  std::vector<byte_span> records;
};

/// The write deadline of forwarded proposals, in a form that needs no common
/// clock. The leader knows when it has sent a heartbeat, and the follower
/// received it later. So a delay can only make the deadline earlier.
struct forwarded_deadline {
  /// The number of a heartbeat of the leader, or 0 if there is no deadline.
  std::uint64_t heartbeat = 0;
  /// The time from the arrival of that heartbeat to the deadline.
  std::uint32_t ms = 0;
};

/// Each overload encodes one item and appends it to `out`.
void encode(const heartbeat& x, byte_vector& out);
void encode(forwarded_deadline x, byte_vector& out);
void encode(group_id group, const raft::message& x, byte_vector& out);
void encode(group_id group, std::span<const byte_span> proposals,
            byte_vector& out);

/// Decodes a complete heartbeat record. Returns false if it is malformed.
bool decode(byte_span bytes, heartbeat& x);

/// Decodes the next Raft message. Returns false if the message is malformed, or
/// if its entries fail the basic checks that `core::plausible` relies on. The
/// entries are copied, because the entry cache of an idle group would otherwise
/// keep whole network frames in memory.
bool decode(le_reader& in, group_message& x);

/// Decodes the next deadline. Returns false if the input is too short.
bool decode(le_reader& in, forwarded_deadline& x);

/// Decodes the next list of proposals. Returns false if a record is corrupt or
/// was not numbered by node `from`. The decoded records point into the input
/// buffer.
bool decode(le_reader& in, node_id from, group_proposals& x);

} // namespace jindou::cluster
