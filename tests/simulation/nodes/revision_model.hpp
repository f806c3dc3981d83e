#pragma once

#include "messages/catalog/command.hpp"
#include "storage/state/state.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace jindou::sim::nodes {

/// Models the edits and deletions of one channel and the trims of its log. It
/// predicts the result of each command, and the messages at each log index.
class revision_model {
public:
  /// A stored message that a command can name.
  struct target {
    message_seq seq = 0;
    message_id id = 0;
    log_index entry = 0;
  };

  revision_model(timeline& time, channel_key channel)
      : time_(time), channel_(std::move(channel)) {
    // nop
  }

  /// Returns a random edit or deletion of `x`. Its field `time` holds
  /// `attempt`, because no decision depends on that field.
  command::any revise(const target& x, std::size_t attempt);

  /// Returns a trim of the log up to the entry before `applied`.
  command::log_trim trim(log_index applied) const;

  /// Each of these checks the result of the log entry `index`.
  void applied(log_index index, const command::message_edit& x,
               const command::applied& result);
  void applied(log_index index, const command::messages_delete& x,
               const command::applied& result);
  void applied(const command::log_trim& x);

  /// True if any applied entry has edited or deleted the message. Its log row
  /// can then be erased.
  bool is_revised(message_seq seq) const {
    return changes_.contains(seq);
  }

  /// Checks that `in` has the message as it was at its applied index.
  /// Shape: `is_revised(x.seq)`.
  storage::result<void> read(storage::state& in, storage::channel& of,
                             const target& x) const;

private:
  struct change {
    log_index index = 0;
    /// Empty for a deletion.
    std::string payload;
  };

  struct request {
    std::uint64_t digest = 0;
    std::size_t version = 0;
  };

  std::size_t version_of(message_seq seq) const;
  bool is_deleted(message_seq seq) const;

  timeline& time_;
  channel_key channel_;
  /// Element `i` of a message has created its version `i + 1`.
  std::map<message_seq, std::vector<change>> changes_;
  std::map<std::pair<message_seq, std::string>, request> requests_;
  log_index trimmed_ = 0;
};

} // namespace jindou::sim::nodes
