#pragma once

#include "messages/options.hpp"
#include "storage/log/disk_space.hpp"
#include "storage/log/log_store.hpp"
#include "storage/store_health.hpp"

#include <cstdint>
#include <memory>

namespace jindou::storage {

/// Tracks what keeps the log writer from writing: a disk that is full or nearly
/// full, or another program that holds the write lock. It manages the reserve
/// file, logs each change once, and publishes the state in `store_health`.
/// Errors: a function that returns an error has found a fatal one.
class write_watch {
public:
  write_watch() = default;
  write_watch(std::shared_ptr<log_store> store,
              std::shared_ptr<store_health> health, shared_options config);

  /// True if not even an erasure has the space to finish.
  bool space_is_exhausted() const {
    return space_.exhausted();
  }

  /// Returns why the last write was rejected, or `fault::none`.
  fault obstacle() const {
    return obstacle_;
  }

  /// Call it before the free space is measured. A backup that is deleted in
  /// between then counts twice, and not never.
  void count_spare_backups() {
    space_.spare_backups(health_->spare_backup_bytes);
  }

  /// Takes a measurement of the free space. `work_waits` is true if a state
  /// checkpoint or other work waits to be written.
  void measured(std::uint64_t free_bytes, bool work_waits);

  /// Records that a write was rejected for a reason that can pass.
  result<void> write_rejected(const error& why);

  /// Records that the waiting work has been written.
  void write_succeeded();

  /// Releases disk space after a write has found none. That space is for votes
  /// and for what the node has already accepted.
  result<void> use_reserve();

private:
  void publish();

  std::shared_ptr<log_store> store_;
  std::shared_ptr<store_health> health_;
  shared_options config_;
  disk_space space_{{}};
  fault obstacle_ = fault::none;
};

} // namespace jindou::storage
