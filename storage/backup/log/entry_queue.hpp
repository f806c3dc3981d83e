#pragma once

#include "storage/backup/log/log_format.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <mutex>
#include <vector>

namespace jindou::storage::backup_log {

/// Holds committed entries until they are written to the backup log. No
/// function waits for a disk. Any thread may use it.
class entry_queue {
public:
  /// Several seconds of the highest rate. Beyond it, the queue drops its
  /// entries. The writer then reads them from the store, or records a gap.
  static constexpr std::size_t bytes_max = 64 << 20;

  /// A position in the sequence of all calls of `add`.
  using ticket = std::uint64_t;

  void add(entry_run x);

  std::size_t bytes() const {
    return bytes_;
  }

  struct taken {
    std::vector<entry_run> runs;
    ticket up_to = 0;
  };

  taken take();

  /// Says that nobody needs to wait for these entries any longer. They are
  /// durable, or the attempt to write them has failed.
  void settle(ticket up_to) {
    settled_ = up_to;
  }

  /// Asks for an early write of all entries so far.
  ticket hurry();

  bool is_settled(ticket x) const {
    return settled_ >= x;
  }

  bool is_awaited() const {
    return !is_settled(awaited_);
  }

  bool is_all_settled() const {
    return is_settled(added_);
  }

private:
  std::mutex mutex_;
  std::vector<entry_run> runs_;
  std::atomic<std::size_t> bytes_{0};
  /// The first ticket stands for the entries that a crash has left unwritten.
  std::atomic<ticket> added_{1};
  std::atomic<ticket> awaited_{0};
  std::atomic<ticket> settled_{0};
};

} // namespace jindou::storage::backup_log
