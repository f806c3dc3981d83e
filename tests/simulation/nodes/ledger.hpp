#pragma once

#include "messages/log/commands/command_parts.hpp"
#include "messages/peers/member_list.hpp"
#include "messages/raft/feature_level.hpp"
#include "storage/state/state.hpp"
#include "tests/simulation/nodes/revision_model.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::sim::nodes {

/// Records the requests and responses of the clients of one Raft group, and
/// compares them with what the replicas apply. The group has one channel. Each
/// proposed record is one attempt and carries its attempt number in a field
/// that duplicate detection ignores.
class ledger {
public:
  ledger(timeline& time, group_id group);

  // -- client requests --------------------------------------------------------

  /// Creates a new message that has not been sent yet, and returns its number.
  std::size_t compose();

  /// Encodes one more attempt to send `message` as a log record, and appends it
  /// to the buffer `block`. Returns the serial number of the attempt.
  std::size_t send(node_id at, std::size_t message, byte_vector& block);

  /// Encodes a change of the channel's flags as a log record, and appends it to
  /// the buffer `block`. Returns the serial number of this attempt. If
  /// `effective` is false, the record leaves an existing channel unchanged.
  std::size_t change(node_id at, bool effective, byte_vector& block);

  /// True if the group has a message, and the level for edits and deletions.
  bool can_revise() const {
    return level_ > first_feature_level && history_.size() > 1;
  }

  /// Encodes an edit, a deletion or a trim of the log, and appends it to the
  /// buffer `block`. Returns the serial number of this attempt.
  /// Shape: `can_revise()`.
  std::size_t revise(node_id at, byte_vector& block);

  /// Appends a command of the newest feature level to the buffer `block`.
  /// Returns the serial number of this attempt.
  std::size_t newest_command(node_id at, byte_vector& block);

  // -- responses to clients ---------------------------------------------------

  void acknowledged(std::size_t attempt, const command::applied& response);
  void refused(std::size_t attempt);

  /// Records that the client got the response to a channel change. From now on,
  /// no node may use a cached copy of the channel that is older than this
  /// change.
  void visible(std::size_t attempt);

  // -- checks of replicas -----------------------------------------------------

  /// Checks an applied log entry. It must be called once for each entry, in log
  /// order.
  void applied(byte_span record, const command::applied& result);

  /// Returns the log index of the last channel change that the state `x`
  /// contains.
  storage::result<log_index> view_of(storage::state& x) const;

  /// Reads the channel's messages in `x` from `first` on, and checks them
  /// against the recorded history. `x` must have all messages up to `last`.
  storage::result<void> read(storage::state& x, message_seq first,
                             message_seq last) const;

  // -- accessors --------------------------------------------------------------

  /// Returns the log index of the newest channel change that was confirmed to a
  /// client. No node may use a cached copy of the channel that is older.
  log_index view_required() const {
    return view_required_;
  }

  message_seq last_acknowledged() const {
    return last_acknowledged_;
  }

  slot_id slot() const;

private:
  struct attempt_row {
    node_id at = 0;
    std::size_t message = 0;
    bool refused = false;
    std::optional<command::applied> result{};
    /// Set only for channel changes. It is the log index of this change, or of
    /// the last effective change before it if this one changed nothing.
    log_index view = 0;
    /// A trim has no field for its attempt number, so it gets no `result`.
    bool is_trim = false;
  };

  struct message_row {
    /// The highest sequence number that was acknowledged before this message
    /// was first sent.
    message_seq behind = 0;
    /// The sequence number with which the message was last stored, or 0.
    message_seq seq = 0;
  };

  struct stored_row {
    message_id id = 0;
    std::uint32_t crc = 0;
    log_index entry = 0;
  };

  attempt_row& carried_out(std::size_t attempt, const command::applied& result);
  void listed(const member_list& x, errc error);
  void stored(message_row& x, const command::applied& result,
              const record::head& head);
  void revised(log_index index, const command::any& what,
               const command::applied& result);
  storage::result<void> read_one(storage::state& x, storage::channel& of,
                                 message_seq seq) const;

  timeline& time_;
  channel_key channel_;
  revision_model revisions_{time_, channel_};
  // Every proposed record (attempt), by its serial number. Number 0 is unused.
  std::vector<attempt_row> attempts_{1};
  // The attempt of each channel change. Changes have their own serial numbers,
  // because the flags have too few bits for those of all attempts.
  std::vector<std::size_t> changes_{0};
  std::vector<message_row> messages_;
  // The stored messages, by sequence number.
  std::vector<stored_row> history_{1};
  // For each node id, the serial number of the node's last applied record. It
  // is used to check that a node's proposals are applied in order.
  std::array<std::size_t, node_slots> last_attempt_{};
  message_seq last_acknowledged_ = 0;
  log_index applied_ = 0, view_ = 0, view_required_ = 0;
  feature_level level_ = first_feature_level;
  std::uint64_t list_version_ = 0;
};

} // namespace jindou::sim::nodes
