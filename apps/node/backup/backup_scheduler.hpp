#pragma once

#include "actors/inspection/history/backup_report.hpp"
#include "apps/node/backup/backup_command.hpp"
#include "apps/node/backup/backup_plan.hpp"
#include "apps/node/backup/backup_runner.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "storage/copies/backup_series.hpp"
#include "storage/store_size.hpp"

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

namespace jindou::app {

/// What makes a backup. `files` is also the one of `runner`.
struct backup_parts {
  backup_runner& runner;
  std::shared_ptr<file_backups> files;
};

/// Makes the scheduled backups that the `[backup]` options configure, verifies
/// them, removes old ones, starts `backup.command`, and measures the size of
/// the store. It has its own thread, because all of this work blocks on disk
/// I/O.
class backup_scheduler {
public:
  /// The store size and backup status. They can be up to 10 seconds old.
  struct report {
    storage::store_size size;
    /// The size of the file system that holds the store, or 0 if it is unknown.
    std::uint64_t disk_bytes = 0;
    /// The age of the last good backup, scheduled or manual. -1 if none is
    /// known.
    std::int64_t backup_age_s = -1;
    /// A description of the problem with the scheduled backups, or "" if there
    /// is none.
    std::string backup_fault;
    /// Says how the last run of `backup.command` failed, or is "".
    std::string command_fault;
    /// The numbers of good and of corrupt scheduled backups.
    std::size_t backups_good = 0, backups_corrupt = 0;
    /// The number of the users' files in the newest scheduled backup.
    std::uint64_t files = 0;
    /// The scheduled backups. A pointer, because reports are copied often.
    std::shared_ptr<const std::vector<storage::backup_series::listed>> all;
  };

  /// A backup starts only while `serves` returns true. A cluster member that is
  /// not serving may lag, so its backup could lack messages. `cluster_origin`
  /// returns the origin of the current member list, or "" if there is none.
  backup_scheduler(shared_options config, storage::store_lineage store,
                   backup_parts parts, std::function<bool()> serves,
                   std::function<std::string()> cluster_origin);
  ~backup_scheduler();

  /// Stops the thread. Call it before the backup runner is destroyed. `last`
  /// still works afterwards.
  void stop();

  /// Returns the latest report. Any thread may call it.
  report last() const {
    return *last_.load();
  }

  /// Returns the state of the backups for the shell, without reading the disk.
  /// Any thread may call it while the backup runner exists.
  actors::inspection::backup_report describe() const;

  void add_gauges(metrics& to) const;

private:
  /// Returns the time until the next call.
  std::chrono::milliseconds step();
  void start_due_work(std::int64_t now);
  void scan(std::int64_t now);
  void verify_and_prune(std::int64_t now);
  bool pause_verification() const;
  void note(const storage::backup_series::loss& x, std::int64_t now);
  void publish(std::int64_t now);
  void begin_backup(std::int64_t now);
  void end_backup(const backup_state& x, std::int64_t now);
  void prune(std::size_t keep);
  void add_alert_gauges(metrics& to) const;

  shared_options config_;
  backup_runner& backups_;
  std::shared_ptr<file_backups> files_;
  std::function<bool()> serves_;
  std::function<std::string()> cluster_origin_;
  storage::backup_series series_;
  backup_times times_;
  backup_command command_{config_};
  std::optional<backup_plan> plan_;
  std::future<backup_state> under_way_;
  std::int64_t begun_ = 0;
  /// The path of the newest good backup if it belongs to another store, and
  /// empty otherwise. If it is set, the running backup is marked as suspect,
  /// because this node may have started with the wrong data.
  std::string foreign_;
  /// True from the end of a backup until the old ones are removed.
  bool prune_due_ = false;
  std::atomic<std::shared_ptr<const report>> last_{
    std::make_shared<const report>()};
  std::promise<void> stop_;
  std::future<void> stopped_ = stop_.get_future();
  std::thread thread_;
};

} // namespace jindou::app
