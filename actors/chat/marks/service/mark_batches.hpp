#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/marks/marks_put.hpp"
#include "messages/raft/write_deadline.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace jindou::actors {

/// How often a busy node proposes marks. Fewer log entries need fewer disk
/// flushes, and less work to trim them later.
struct mark_pace {
  /// The pause after an entry that has room for more marks.
  std::chrono::milliseconds pause_per_entry;
  /// The entries of a round share a disk flush. A larger round would make a
  /// SEND wait while it is applied.
  std::size_t entries_per_round;
  /// With many Raft groups, the rounds grow so that no mark waits longer.
  std::size_t rounds_max;
};

/// An HTTP call holds a connection while it waits, for at most about 70 ms.
constexpr mark_pace pace_of_calls{std::chrono::milliseconds{2}, 8, 4};

/// A command holds nothing, so on a busy node it can wait for about half a
/// second.
constexpr mark_pace pace_of_commands{std::chrono::milliseconds{16}, 4, 8};

/// How the service for marks handles its next commands.
struct mark_round {
  /// The commands of this time share their queries.
  std::chrono::milliseconds time;
  mark_pace pace;
};

/// `load` is `node_load::level`, and `commands` have come in the last round. On
/// a quiet node, each disk flush and each wake-up costs more than the marks. So
/// it collects for longer, and then proposes all entries for one flush.
mark_round mark_round_at(double load, std::size_t commands);

/// Merges the marks of many requests into few log entries, and decides when
/// they are proposed. An idle node proposes a mark at once. Pure.
class mark_batches {
public:
  using callback = std::function<void(result<void>)>;

  /// The marks that may wait. Each takes about 100 bytes.
  static constexpr std::size_t waiting_max = 20'000;

  /// One log entry, and the calls that wait for it.
  struct batch {
    group_id group = 0;
    command::marks_put marks = {};
    std::vector<callback> callbacks = {};
    /// The earliest deadline of the calls.
    write_deadline deadline = no_write_deadline;
  };

  /// The entries to propose together, and the time until the next round.
  struct round {
    std::vector<batch> batches;
    std::chrono::milliseconds pause{0};
  };

  explicit mark_batches(mark_pace pace) : pace_(pace) {
    // nop
  }

  bool is_full() const {
    return waiting_ >= waiting_max;
  }

  /// Shape: `x` is within the limits of one command.
  void add(group_id group, command::marks_put x, callback done,
           write_deadline deadline = no_write_deadline);

  void change_pace(mark_pace x) {
    pace_ = x;
  }

  /// Returns the oldest entries. The round is empty if no mark waits.
  round take();

private:
  mark_pace pace_;
  std::deque<batch> batches_;
  /// The newest batch of each group.
  std::map<group_id, batch*> open_;
  std::size_t waiting_ = 0;
};

} // namespace jindou::actors
