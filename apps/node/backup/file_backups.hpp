#pragma once

#include "apps/node/backup/unsaved_files.hpp"
#include "apps/node/wiring/files/upload_notes.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/backup_series.hpp"
#include "storage/backup/base/folders/file_backup.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>

namespace jindou::app {

/// The part of the backups that concerns `files.dir`. While the files are in a
/// bucket, it only saves which uploads have not arrived.
class file_backups {
public:
  file_backups(shared_options config, std::shared_ptr<file_status> status,
               std::shared_ptr<const upload_notes> uploads);

  // -- for the job of a backup ------------------------------------------------

  /// The sweeper deletes nothing from the disk while this object exists.
  class sweeper_pause {
  public:
    explicit sweeper_pause(file_status& of) : status_(of) {
      ++status_.running_backups;
    }

    explicit sweeper_pause(const file_backups& of)
        : sweeper_pause(*of.status_) {
      // nop
    }

    sweeper_pause(const sweeper_pause&) = delete;
    sweeper_pause& operator=(const sweeper_pause&) = delete;

    ~sweeper_pause() {
      --status_.running_backups;
    }

  private:
    file_status& status_;
  };

  /// Adds the files to the backup in `dir`, which has its store already. It
  /// leaves `free_min` bytes free. See `file_backup_plan` for `make_space`.
  /// Errors: `fault::io` if `progress` returns false.
  storage::result<storage::saved_files>
  save(const std::string& dir, std::uint64_t free_min,
       const std::function<void(std::uint64_t)>& make_space,
       const storage::progress_fun& progress);

  // -- for the scheduler, which runs one job at a time ------------------------

  /// Tells the uploads how much space the next scheduled backup needs, and the
  /// alerts which files are missing.
  void publish(const storage::backup_series::summary& found,
               std::uint64_t store_bytes) const;

  /// True once per day, until `check` has run. It does not block.
  /// Units: `now` is in seconds since 1970.
  bool is_check_due(const storage::backup_series::summary& found,
                    std::int64_t now) const;

  /// Verifies the day's part of the files in the newest backup, and repairs
  /// them.
  void check(const storage::backup_series::summary& found, std::int64_t now,
             const std::function<bool()>& go_on);

  /// Says why the files in the backups need attention, or returns "".
  std::string fault(const storage::backup_series::summary& found) const;

private:
  /// Returns the path of `files.dir`, or "" if the node does not use it.
  std::string folder() const;

  void save_awaited_uploads(const std::string& dir) const;
  void publish_missing(const storage::missing_files& x) const;

  shared_options config_;
  std::shared_ptr<file_status> status_;
  std::shared_ptr<const upload_notes> uploads_;
  std::atomic<std::shared_ptr<const unsaved_files::measured>> measured_;
  /// What the last backup since the start has found, also a manual one.
  std::atomic<std::shared_ptr<const storage::missing_files>> missing_;
  std::int64_t checked_day_ = -1;
  /// The last backup in which the check left corrupt files.
  std::string corrupt_backup_;
};

/// True if two paths lie on one file system, or will when they are created.
bool share_file_system(const std::string& one, const std::string& other);

} // namespace jindou::app
