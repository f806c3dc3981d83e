#pragma once

#include "apps/node/backup/backup_plan.hpp"
#include "apps/node/backup/backup_runner.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "storage/copies/backup_series.hpp"
#include "storage/store_size.hpp"

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <optional>
#include <string>
#include <thread>

namespace jindou::app {

/// Makes the backups of `[backup]`, removes old ones, and measures the store.
/// In a thread of its own, since all of it waits for disks.
class backup_scheduler {
public:
  /// As of some seconds ago.
  struct report {
    storage::store_size size;
    /// Of the last good backup, also one that was asked for; -1: none is known.
    std::int64_t backup_age_s = -1;
    /// What is wrong with those of `[backup]`; empty: nothing.
    std::string backup_fault;
  };

  /// No backup begins unless the node `serves`: a member would be behind.
  backup_scheduler(shared_options config, storage::store_lineage store,
                   backup_runner& backups, std::function<bool()> serves);
  ~backup_scheduler();

  /// Before the runner ends. `last` goes on answering.
  void stop();

  /// Any thread.
  report last() const {
    return *last_.load();
  }

  void add_gauges(metrics& to) const;

private:
  void look();
  void begin_backup(std::int64_t now);
  void end_backup(const backup_state& x, std::int64_t now);
  void prune(std::int64_t now) const;

  shared_options config_;
  backup_runner& backups_;
  std::function<bool()> serves_;
  storage::backup_series series_;
  std::optional<backup_plan> plan_;
  std::future<backup_state> under_way_;
  std::int64_t begun_ = 0;
  /// The backup of another store that makes the one under way doubtful.
  std::string foreign_;
  std::int64_t good_before_start_ = 0;
  std::atomic<std::shared_ptr<const report>> last_{
    std::make_shared<const report>()};
  std::promise<void> stop_;
  std::thread thread_;
};

} // namespace jindou::app
