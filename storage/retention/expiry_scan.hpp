#pragma once

#include "storage/retention/retention_step.hpp"

#include <cstdint>
#include <vector>

namespace jindou::storage {

/// Finds messages whose own `expire` is over. It reads the log once, and keeps
/// for each of its blocks when to look again: no index costs a SEND anything.
class expiry_scan {
public:
  /// Unless it is under way.
  void begin() {
    busy_ = true;
  }

  bool busy() const {
    return busy_;
  }

  /// Returns up to where it wants the log trimmed.
  raft::log_index wanted() const {
    return wanted_;
  }

  /// Entries up to `removable` may go. Units: `now` in ms since 1970.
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

  /// By block. Units: s since 1970.
  std::vector<std::uint32_t> due_;
  /// The log ended here when `due_` was last made longer.
  raft::log_index end_ = 0;
  raft::log_index wanted_ = 0;
  std::size_t next_ = 0;
  /// So many entries of that block are done, and the first of them is due then.
  unsigned scanned_ = 0;
  std::uint64_t earliest_ = UINT32_MAX;
  bool busy_ = false;
};

} // namespace jindou::storage
