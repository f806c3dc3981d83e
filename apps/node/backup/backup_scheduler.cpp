#include "apps/node/backup/backup_scheduler.hpp"

#include "apps/node/start/store_fault.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <utility>

namespace jindou::app {

backup_scheduler::backup_scheduler(shared_options config,
                                   storage::store_lineage store,
                                   backup_runner& backups,
                                   std::function<bool()> serves)
    : config_(std::move(config)),
      backups_(backups),
      serves_(std::move(serves)),
      series_(config_->backup.dir, config_->node.id, std::move(store)) {
  thread_ = std::thread{[this, stopped = stop_.get_future()] {
    for (std::chrono::milliseconds pause{0};
         stopped.wait_for(pause) != std::future_status::ready;) {
      look();
      auto busy = plan_ && plan_->due(std::time(nullptr));
      pause = std::chrono::milliseconds{busy ? 250 : 10'000};
    }
  }};
}

backup_scheduler::~backup_scheduler() {
  stop();
}

void backup_scheduler::stop() {
  if (!thread_.joinable())
    return;
  stop_.set_value();
  thread_.join();
}

void backup_scheduler::look() {
  std::int64_t now = std::time(nullptr);
  if (!plan_ && !config_->backup.dir.empty()) {
    auto newest = series_.look(now);
    good_before_start_ = newest.good;
    plan_.emplace(*configs::time_of_day::parse(config_->backup.time),
                  newest.whole, newest.good, now);
  }
  if (under_way_.valid()) {
    if (under_way_.wait_for(std::chrono::seconds{0})
        == std::future_status::ready)
      end_backup(under_way_.get(), now);
  } else if (plan_ && plan_->due(now) && serves_()) {
    begin_backup(now);
  }
  auto next = last();
  if (auto size = storage::size_of_store(config_->node.data_dir))
    next.size = *size;
  auto good = std::max(good_before_start_,
                       static_cast<std::int64_t>(backups_.last_good() / 1'000));
  next.backup_age_s = good == 0 ? -1 : std::max<std::int64_t>(now - good, 0);
  next.backup_fault = plan_ ? plan_->fault(now) : "";
  last_ = std::make_shared<const report>(std::move(next));
}

void backup_scheduler::begin_backup(std::int64_t now) {
  // Remove unfinished backups first. After a crash they can fill the disk space
  // that the new backup needs.
  prune(now);
  auto ended = std::make_shared<std::promise<backup_state>>();
  auto outcome = ended->get_future();
  // This callback marks a finished backup as suspect if it may be corrupt or
  // lack messages. It runs on the thread that makes the backup, because that
  // thread keeps running after the scheduler's thread has stopped.
  auto then = [ended](const backup_state& x) {
    if (x.at == backup_state::step::done && !x.good())
      if (auto done = storage::backup_series::mark_suspect(x.dir); !done)
        spdlog::error("[backup-not-marked] cannot add the suffix .doubtful to "
                      "a suspect backup, so it looks like a good one: {}",
                      words_of(done.error()));
    ended->set_value(x);
  };
  begun_ = now;
  // If the newest good backup belongs to another store, mark the new backup as
  // suspect. The node may have started with an empty data directory, and an
  // operator who restores the newest good backup must not get that store.
  foreign_ = series_.look(now).foreign;
  auto path = series_.path_at(now, !foreign_.empty());
  // `start` fails while a manual backup is running. The daily backup is then
  // tried again at the next check.
  if (backups_.start(path, config_->backup.free_bytes_min, then).empty())
    under_way_ = std::move(outcome);
}

void backup_scheduler::end_backup(const backup_state& x, std::int64_t now) {
  if (!foreign_.empty())
    spdlog::error("[backup-foreign] {} is a backup of another store, so new "
                  "backups are marked as suspect. Restore that backup, or move "
                  "the backups of the other store to another directory.",
                  foreign_);
  if (x.at == backup_state::step::failed)
    plan_->failed(now, "the last daily backup failed: " + x.why);
  else if (!foreign_.empty())
    plan_->made(begun_, foreign_ + " belongs to another store");
  else if (!x.damage.empty())
    plan_->made(begun_,
                "the last daily backup contains corrupt data from the store");
  else
    plan_->made(begun_,
                x.behind ? "the last daily backup may lack messages" : "");
  prune(now);
}

void backup_scheduler::prune(std::int64_t now) const {
  if (auto done = series_.prune(config_->backup.keep, now); !done)
    spdlog::warn("[backup-not-removed] cannot remove an old backup: {}",
                 words_of(done.error()));
}

void backup_scheduler::add_gauges(metrics& to) const {
  using storage::store_size;
  for (auto kind : {std::pair{"used", &store_size::used},
                    {"reusable", &store_size::reusable},
                    {"wal", &store_size::wal},
                    {"reserve", &store_size::reserve}})
    to.gauge("jindou_store_bytes",
             "Disk space of the store in bytes. The label kind is used (pages "
             "that hold data), reusable (free pages inside the store file), "
             "wal (the write-ahead log) or reserve (the file that is released "
             "when the disk is full).",
             "kind=\"" + std::string{kind.first} + '"', [this, kind] {
               return static_cast<double>(last().size.*kind.second);
             });
  to.gauge("jindou_backup_age_seconds",
           "Age in seconds of the last good backup, daily or manual. -1 if no "
           "good backup is known.",
           "", [this] { return static_cast<double>(last().backup_age_s); });
  to.gauge("jindou_backup_missing",
           "1 if the last daily backup failed or is suspect, or if there has "
           "been no good daily backup for 30 hours. Otherwise 0, also when "
           "daily backups are off.",
           "", [this] { return last().backup_fault.empty() ? 0.0 : 1.0; });
}

} // namespace jindou::app
