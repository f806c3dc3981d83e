#pragma once

#include "storage/retention/retention_step.hpp"

#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Finds messages whose own lifetime (the field `expire`) has ended. It reads
/// the log once and remembers for each position block when the next message in
/// it expires. This needs no index on disk, so it adds no cost to sending.
class expiry_scan {
public:
  /// Starts a scan, unless one is already running.
  void begin() {
    busy_ = true;
  }

  bool busy() const {
    return busy_;
  }

  /// Returns the log index up to which the log must be trimmed before the
  /// overdue messages found so far can be removed.
  raft::log_index wanted() const {
    return wanted_;
  }

  /// Continues the scan and adds expire commands to `out`. Only messages with a
  /// log index up to `removable` get a command.
  /// Units: `now` is in ms since 1970.
  void go_on(stored_history& in, std::uint64_t now, raft::log_index removable,
             retention_step& out);

private:
  struct overdue {
    const message_facts& message;
    position pos = 0;
    raft::log_index index = 0;
  };

  bool expire(stored_history& in, const overdue& found, std::uint64_t now,
              raft::log_index removable, retention_step& out);
  bool scan_block(stored_history& in, std::uint64_t now,
                  raft::log_index removable, retention_step& out);

  /// For each position block of the log, the time at which it must be scanned
  /// again.
  /// Units: seconds since 1970.
  std::vector<std::uint32_t> due_;
  /// The applied log index at the time when `due_` was last resized.
  raft::log_index end_ = 0;
  raft::log_index wanted_ = 0;
  std::size_t next_ = 0;
  /// The number of entries of the block `next_` that have been scanned.
  /// `earliest_` is the earliest expiry time among them.
  unsigned scanned_ = 0;
  std::uint64_t earliest_ = UINT32_MAX;
  bool busy_ = false;
};

} // namespace jindou::storage
