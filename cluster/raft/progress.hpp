#pragma once

#include "cluster/raft/config.hpp"
#include "messages/raft/raft.hpp"

#include <cstddef>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// What a leader knows of one peer's log, and how much it may send. It *probes*
/// with one append at a time until it has found where the logs agree; then
/// appends follow each other without waiting, as far as the window reaches.
///
/// Nothing is sent again on a timer. A beat that lags is answered by an append,
/// an empty one if need be, and the peer's answer tells what was lost.
class progress {
public:
  explicit progress(log_index next) : next_(next) {
    // nop
  }

  /// The peer's disk has the leader's log up to here.
  log_index match() const {
    return match_;
  }

  /// The first entry of the next append.
  log_index next() const {
    return next_;
  }

  /// Returns how many bytes of entries the next append may have.
  std::size_t allowance(const core_limits& max) const;

  /// Says whether an append is due even if it has no entries.
  bool due(log_index commit) const;

  /// Notes an append of `count` entries from `next` on.
  void sent(std::size_t count, std::size_t bytes, log_index commit);

  /// The peer holds the log up to `index`.
  void accepted(log_index index);

  /// The peer lacks entry `index`; the logs may agree at `guess`.
  void rejected(log_index index, log_index guess);

  /// The peer's beat names `match`.
  void on_heartbeat(log_index match);

  /// Gives up what is under way, and probes.
  void probe();

  /// See `core::state`.
  auto state() const {
    return std::tie(match_, next_, told_commit_, probing_, lags_, window_);
  }

private:
  log_index match_ = 0;
  log_index next_;
  log_index told_commit_ = 0;
  bool probing_ = true;
  bool lags_ = false;
  /// Last index and bytes of each append under way.
  std::vector<std::pair<log_index, std::size_t>> window_;
};

} // namespace jindou::raft
