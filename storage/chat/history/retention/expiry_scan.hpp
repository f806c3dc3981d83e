#pragma once

#include "storage/chat/history/retention/retention_step.hpp"

#include <cstdint>
#include <utility>
#include <vector>

namespace jindou::storage {

/// Finds messages whose own lifetime (the field `expire`) has ended. It reads
/// the log once, and remembers the earliest expiry time in each block of 64
/// entries. This needs no index on disk, so it adds no cost to sending.
class expiry_scan {
public:
  /// Starts a scan, unless one is already running. No message before the log
  /// entry `first` can expire.
  void begin(raft::log_index first) {
    first_block_ = (first - 1) / position_block::capacity;
    busy_ = true;
  }

  bool busy() const {
    return busy_;
  }

  /// Returns the highest log index of the expired messages found so far. They
  /// can be removed only after the log has been trimmed (released from
  /// replication) up to this index.
  raft::log_index wanted() const {
    return wanted_;
  }

  /// True if an expired message stays because a webhook has not reported it.
  bool awaits_webhook(stored_history& in) const {
    return unreported_.second > in.reported().of_channel(unreported_.first);
  }

  /// Continues the scan and adds expire commands to `out`. Only messages with a
  /// log index up to `removable` get a command, once the webhooks have
  /// reported them.
  /// Units: `now` is in ms since 1970.
  void go_on(stored_history& in, std::uint64_t now, raft::log_index removable,
             retention_step& out);

private:
  struct overdue {
    const message_facts& message;
    logged_row row;
    raft::log_index index = 0;
  };

  bool expire(stored_history& in, const overdue& found, std::uint64_t now,
              raft::log_index removable, retention_step& out);
  bool scan_block(stored_history& in, std::uint64_t now,
                  raft::log_index removable, retention_step& out);

  /// For each block of 64 log entries, the time at which its next message
  /// expires. The block must be scanned again at that time.
  /// Units: seconds since 1970.
  std::vector<std::uint32_t> due_;
  /// The last applied log index that the scan knows of. It is used to detect
  /// that the log has grown.
  raft::log_index end_ = 0;
  raft::log_index wanted_ = 0;
  /// The channel and the log index of the last expired message that the scan
  /// has left to a webhook.
  std::pair<chan_t, raft::log_index> unreported_;
  std::size_t first_block_ = 0;
  std::size_t next_ = 0;
  /// The progress within the current block of log entries: the number of
  /// scanned entries, and the earliest expiry time among them (`earliest_`).
  unsigned scanned_ = 0;
  std::uint64_t earliest_ = UINT32_MAX;
  bool busy_ = false;
};

} // namespace jindou::storage
