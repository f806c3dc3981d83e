#pragma once

#include "actors/inspection/history/backup_report.hpp"
#include "apps/node/backup/backup_state.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "storage/backup/base/backup_series.hpp"
#include "storage/backup/log/log_progress.hpp"
#include "storage/store_size.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::app {

/// What the service of the backups has published. It outlives the runs of the
/// service, and any thread may read it.
class backup_status {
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

  report last() const {
    return *last_.load();
  }

  /// Returns how far the latest backup is, scheduled or manual.
  backup_state state() const {
    return *state_.load();
  }

  /// The same for the latest manual backup. Its caller polls for the result,
  /// and a scheduled backup can begin between two polls.
  backup_state manual_state() const {
    return *manual_state_.load();
  }

  storage::log_progress log() const {
    return *log_.load();
  }

  actors::inspection::offsite_report offsite() const {
    return *offsite_.load();
  }

  void publish(actors::inspection::offsite_report x) {
    offsite_ = std::make_shared<const decltype(x)>(std::move(x));
  }

  void publish(storage::log_progress x) {
    log_ = std::make_shared<const storage::log_progress>(std::move(x));
  }

  void publish(report x) {
    last_ = std::make_shared<const report>(std::move(x));
  }

  void publish(backup_state x, bool is_scheduled) {
    const auto next = std::make_shared<const backup_state>(std::move(x));
    state_ = next;
    // This comes last, so that a caller who sees the end can begin another one.
    if (!is_scheduled)
      manual_state_ = next;
  }

  /// Returns the state of the backups for the shell, without reading the disk.
  actors::inspection::backup_report describe() const;

  void add_gauges(metrics& to, const shared_options& config) const;

  /// When the last good manual backup of this process ended, or 0.
  /// Units: ms since 1970.
  std::atomic<std::uint64_t> last_good_manual{0};

  void ask(actors::inspection::offsite_request x) {
    (x == decltype(x)::new_base ? asks_for_base : asks_for_reading) = true;
  }

  /// The service of the off-site copy resets them.
  std::atomic<bool> asks_for_base{false}, asks_for_reading{false};

private:
  void add_continuous_gauges(metrics& to) const;
  void add_alert_gauges(metrics& to, const shared_options& config) const;

  std::atomic<std::shared_ptr<const report>> last_{
    std::make_shared<const report>()};
  std::atomic<std::shared_ptr<const backup_state>> state_{
    std::make_shared<const backup_state>()};
  std::atomic<std::shared_ptr<const backup_state>> manual_state_{state_.load()};
  std::atomic<std::shared_ptr<const storage::log_progress>> log_{
    std::make_shared<const storage::log_progress>()};
  std::atomic<std::shared_ptr<const actors::inspection::offsite_report>>
    offsite_{std::make_shared<const actors::inspection::offsite_report>()};
};

} // namespace jindou::app
