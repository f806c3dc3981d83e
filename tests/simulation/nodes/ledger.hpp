#pragma once

#include "messages/log/command_parts.hpp"
#include "storage/state/state.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

namespace jindou::sim::nodes {

/// What the users of one group have asked for and been told, held against what
/// replicas do. The group has one channel. Each record that is proposed is an
/// attempt and bears its number, which has no say in what is a duplicate.
class ledger {
public:
  ledger(timeline& time, group_id group);

  // -- what users do ----------------------------------------------------------

  /// Returns the number of a message that nobody has sent yet.
  std::size_t compose();

  /// Appends the record of one more attempt to `block`; returns its number.
  std::size_t send(node_id at, std::size_t message, byte_vector& block);

  /// Likewise, for a change of the channel or one that leaves it as it is.
  std::size_t change(node_id at, bool effective, byte_vector& block);

  // -- what users are told ----------------------------------------------------

  void acknowledged(std::size_t attempt, const command::applied& told);
  void refused(std::size_t attempt);

  /// A change is answered: no view from before may be used any more.
  void in_force(std::size_t attempt);

  // -- what replicas do -------------------------------------------------------

  /// Hears of each entry of the log once, in order.
  void applied(byte_span record, const command::applied& result);

  /// Returns the index of the last change that a state has.
  storage::result<log_index> view_of(storage::state& x) const;

  /// Reads the history from `first` on, which must reach `last`.
  storage::result<void> read(storage::state& x, message_seq first,
                             message_seq last) const;

  // -- observation ------------------------------------------------------------

  /// The oldest view that may be used.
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
    /// The view that a change has left.
    log_index view = 0;
  };

  struct message_row {
    /// What was acknowledged when it was sent first.
    message_seq behind = 0;
    /// Where it was stored last.
    message_seq seq = 0;
  };

  struct stored_row {
    message_id id = 0;
    std::uint32_t crc = 0;
  };

  attempt_row& carried_out(std::size_t attempt, const command::applied& result);
  void stored(message_row& x, const command::applied& result,
              std::uint32_t crc);

  timeline& time_;
  channel_key channel_;
  std::vector<attempt_row> attempts_{1}; // 0 is none
  std::vector<message_row> messages_;
  std::vector<stored_row> history_{1};        // by seq
  std::array<std::size_t, 6> last_attempt_{}; // carried out, by node
  message_seq last_acknowledged_ = 0;
  log_index view_ = 0, view_required_ = 0;
};

} // namespace jindou::sim::nodes
