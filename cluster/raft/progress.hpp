#pragma once

#include "cluster/raft/config.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// Tracks how far the log of one peer matches the leader's log, and how much
/// the leader may send to it. The leader first probes with one append at a
/// time, until it finds the index at which the logs match. It then sends
/// appends without waiting for responses, until the send window is full.
///
/// There is no retransmission timer. If a heartbeat shows that the peer lags,
/// the leader sends an append, which may be empty. The peer's response shows
/// which entries were lost.
class progress {
public:
  explicit progress(log_index next) : next_(next) {
    // nop
  }

  /// Returns the index up to which the peer has the leader's log on disk.
  log_index match() const {
    return match_;
  }

  /// Returns the index of the first entry of the next append.
  log_index next() const {
    return next_;
  }

  /// True while the leader searches for the index at which the logs match.
  bool probing() const {
    return probing_;
  }

  /// Returns the maximum size of the entries in the next append, or 0 if the
  /// send window is full.
  std::size_t allowance(const core_limits& max) const;

  /// True if the peer needs an append even without entries, because it lags or
  /// has not received the current commit index.
  bool due(log_index commit) const;

  /// Records that an append with `count` entries was sent, starting at
  /// `next()`.
  void sent(std::size_t count, std::size_t bytes, log_index commit);

  /// Records that the peer has the leader's log up to `index`.
  void accepted(log_index index);

  /// Records that the peer rejected an append because it lacks entry `index`.
  /// Probing continues at `guess`, where the logs may match.
  void rejected(log_index index, log_index guess);

  /// Handles the match index that the peer reported in a heartbeat.
  void on_heartbeat(log_index match);

  /// Treats all unacknowledged appends as lost and starts probing.
  void probe();

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(match_, next_, sent_commit_, probing_, lags_, window_);
  }

private:
  log_index match_ = 0;
  log_index next_;
  log_index sent_commit_ = 0;
  bool probing_ = true;
  bool lags_ = false;
  /// The last index and the size in bytes of each unacknowledged append.
  std::vector<std::pair<log_index, std::size_t>> window_;
};

} // namespace jindou::raft
