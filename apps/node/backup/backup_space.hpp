#pragma once

#include "messages/options.hpp"
#include "storage/backup/base/backup_series.hpp"
#include "storage/backup/base/spare_backups.hpp"
#include "storage/store_health.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <vector>

namespace jindou::app {

/// What needs the disk space of old backups.
enum class space_need : std::uint8_t { messages, upload, backup };

/// Logs the failure of a removal of backups.
void warn_unless_removed(const storage::result<void>& done);

/// Deletes spare backups when the disk of the store lacks space. It publishes
/// their size, which messages and uploads count as free space. So these need
/// not wait for a deletion. It does nothing if the
/// backups have a disk of their own. Any thread may use it.
class backup_space {
public:
  backup_space(shared_options config,
               std::shared_ptr<storage::store_health> health);

  // -- these do not block -----------------------------------------------------

  bool is_on() const {
    return !config_->backup.dir.empty();
  }

  /// Includes the backups whose successor is not yet verified.
  std::uint64_t spare_bytes() const {
    return health_->spare_backup_bytes;
  }

  /// True if a verification can make further backups spare.
  bool awaits_verification() const {
    return awaits_verification_;
  }

  /// True if messages are rejected, although there are spare backups.
  bool delays_messages() const {
    return health_->no_space && spare_bytes() != 0;
  }

  /// True if `make_space_for_messages` may have work.
  bool is_short_for_messages() const;

  /// Counts the deleted backups.
  std::uint64_t deletions() const {
    return deletions_;
  }

  // -- these block ------------------------------------------------------------

  /// Makes `series` forget the deleted backups, and runs `work`, during which
  /// no backup is deleted. Then it takes the backups of `series`. `read` is the
  /// path of the one that `backup.command` reads, or "".
  void update(storage::backup_series& series, const std::string& read,
              const std::function<void()>& work);

  /// Counts a running scheduled backup as unverified, until the next `update`.
  void expect_backup();

  /// Deletes spare backups, the oldest first, until `free_wanted` bytes are
  /// free. For an upload or a backup, it deletes none if all would not do.
  void make_space(std::uint64_t free_wanted, space_need need);

  void make_space_for_messages();

private:
  std::uint64_t free_bytes() const;
  std::uint64_t free_wanted_by_messages(std::uint64_t reserve_owed) const;
  void take(std::vector<storage::backup_facts> fresh);
  void check_stamps();
  bool delete_backup(std::size_t index, space_need need);
  void publish();

  shared_options config_;
  std::shared_ptr<storage::store_health> health_;
  std::atomic<bool> awaits_verification_{false};
  std::atomic<std::uint64_t> deletions_{0};
  /// It guards the following members, and the backups in `backup.dir`.
  std::mutex mutex_;
  std::vector<storage::backup_facts> all_;
  /// The paths that were deleted since the last `update`.
  std::vector<std::string> deleted_;
  bool expects_backup_ = false;
};

} // namespace jindou::app
