#pragma once

#include "messages/basics/result.hpp"
#include "messages/marks/marks_put.hpp"
#include "messages/raft/write_deadline.hpp"

#include <chrono>
#include <cstddef>
#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace jindou::actors::http {

/// Merges the marks of many calls into few log entries, and decides when they
/// are proposed. An idle node proposes a mark at once. A busy one proposes
/// about 500 entries per second, however many marks they carry. That limits the
/// disk flushes, and the work of trimming the entries later. Pure.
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

  bool is_full() const {
    return waiting_ >= waiting_max;
  }

  /// Shape: `x` is within the limits of one command.
  void add(group_id group, command::marks_put x, callback done,
           write_deadline deadline = no_write_deadline);

  /// Returns the oldest entries. The round is empty if no mark waits.
  round take();

private:
  std::deque<batch> batches_;
  /// The newest batch of each group.
  std::map<group_id, batch*> open_;
  std::size_t waiting_ = 0;
};

} // namespace jindou::actors::http
