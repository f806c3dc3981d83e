#include "apps/node/backup/backup_scheduler.hpp"

#include "actors/inspection/alerts/disk_alerts.hpp"
#include "apps/node/backup/file_backups.hpp"
#include "apps/node/start/store_fault.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>
#include <ctime>
#include <filesystem>
#include <limits>
#include <utility>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;

/// The pause after each MiB of a verification. It limits the reads to 125 MiB
/// per second, because the backups may be on the disk of the store.
constexpr auto verification_pause = 8ms;

std::string_view result_word(const backup_state& x) {
  switch (x.at) {
  case backup_state::step::none:
    return "none";
  case backup_state::step::done:
    if (!x.good())
      return "suspect";
    return x.partial.empty() ? "good" : "partial";
  case backup_state::step::failed:
    return "failed";
  default:
    return "running";
  }
}

} // namespace

backup_scheduler::backup_scheduler(shared_options config,
                                   storage::store_lineage store,
                                   backup_parts parts,
                                   std::function<bool()> serves,
                                   std::function<std::string()> cluster_origin)
    : config_(std::move(config)),
      backups_(parts.runner),
      files_(std::move(parts.files)),
      serves_(std::move(serves)),
      cluster_origin_(std::move(cluster_origin)),
      series_(config_->backup.dir, config_->node.id, std::move(store)),
      times_{*configs::time_of_day::parse(config_->backup.time),
             config_->backup.interval / 1s} {
  thread_ = std::thread{[this] {
    while (stopped_.wait_for(step()) != std::future_status::ready)
      continue;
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
  command_.stop();
}

std::chrono::milliseconds backup_scheduler::step() {
  const std::int64_t now = std::time(nullptr);
  if (under_way_.valid()
      && under_way_.wait_for(0s) == std::future_status::ready)
    end_backup(under_way_.get(), now);
  command_.collect(now);
  if (!under_way_.valid() && !config_->backup.dir.empty()) {
    // Ask first: a member that serves knows its cluster, and so its backups.
    const auto serves = serves_();
    series_.join_cluster(cluster_origin_());
    scan(now);
    if (serves)
      start_due_work(now);
  }
  publish(now);
  if (!under_way_.valid() && (prune_due_ || series_.has_unverified())) {
    verify_and_prune(now);
    return 0ms;
  }
  if (!under_way_.valid())
    files_->check_if_due(series_.look(), now,
                         [this] { return pause_verification(); });
  if (command_.is_running() || (plan_ && plan_->due(now)))
    return 250ms;
  return std::min(10'000ms, times_.interval_s * 250ms);
}

/// A backup, the removal of old ones and the command take turns. So a short
/// interval cannot fill the disk, and no backup is removed under the command.
void backup_scheduler::start_due_work(std::int64_t now) {
  if (prune_due_ || command_.is_running())
    return;
  command_.start_if_due(series_.list(), now);
  if (!command_.is_running() && plan_->due(now))
    begin_backup(now);
}

void backup_scheduler::scan(std::int64_t now) {
  auto losses = series_.scan(now);
  if (!plan_) {
    auto found = series_.look();
    plan_.emplace(times_, found.whole, found.good, now);
  }
  for (const auto& x : losses)
    note(x, now);
}

/// Verifies one backup per call, so that each result is published at once and
/// a due backup does not wait for all of them.
void backup_scheduler::verify_and_prune(std::int64_t now) {
  if (!series_.has_unverified()) {
    prune_due_ = false;
    return prune(config_->backup.keep);
  }
  auto go_on
    = [this](std::uint64_t, std::uint64_t) { return pause_verification(); };
  if (auto loss = series_.verify_next(now, go_on))
    note(*loss, now);
}

/// Returns false if the scheduler must stop.
bool backup_scheduler::pause_verification() const {
  return stopped_.wait_for(verification_pause) != std::future_status::ready;
}

void backup_scheduler::note(const storage::backup_series::loss& x,
                            std::int64_t now) {
  if (x.damage.empty())
    spdlog::warn(
      "[backup-gone] the scheduled backup {} is gone, but the node has "
      "not removed it. Check the disk of backup.dir.",
      x.path);
  else
    spdlog::error("[backup-corrupt] the scheduled backup {} is corrupt or "
                  "unreadable: {}. Check the disk of backup.dir, and delete "
                  "this backup.",
                  x.path, x.damage);
  // `publish` reports a corrupt backup for as long as it exists.
  if (x.damage.empty() || plan_->is_newest(x.begun))
    plan_->lost(x.begun, now,
                x.path + (x.damage.empty() ? " is gone" : " is corrupt"));
}

void backup_scheduler::publish(std::int64_t now) {
  auto next = last();
  if (auto size = storage::size_of_store(config_->node.data_dir))
    next.size = *size;
  std::error_code unknown;
  const auto disk = std::filesystem::space(config_->node.data_dir, unknown);
  next.disk_bytes = unknown ? 0 : disk.capacity;
  next.command_fault = command_.fault();
  auto found = series_.look();
  auto good = std::max(found.good,
                       static_cast<std::int64_t>(backups_.last_good() / 1'000));
  next.backup_age_s = good == 0 ? -1 : std::max<std::int64_t>(now - good, 0);
  next.backup_fault = plan_ ? plan_->fault(now) : "";
  if (next.backup_fault.empty() && !found.corrupt.empty())
    next.backup_fault = found.corrupt.front() + " is corrupt";
  if (next.backup_fault.empty())
    next.backup_fault = files_->fault(found);
  files_->publish(found, next.size.used + next.size.reusable);
  next.files = found.files.count;
  next.backups_good = found.good_count;
  next.backups_corrupt = found.corrupt.size();
  next.all
    = std::make_shared<const std::vector<storage::backup_series::listed>>(
      series_.list());
  last_ = std::make_shared<const report>(std::move(next));
}

actors::inspection::backup_report backup_scheduler::describe() const {
  const auto known = last();
  const auto run = backups_.state();
  actors::inspection::backup_report res{known.backup_age_s, known.backups_good,
                                        known.backups_corrupt,
                                        result_word(run)};
  // A backup first copies all bytes, and then checks them.
  const auto part
    = static_cast<double>(run.done)
      / static_cast<double>(std::max<std::uint64_t>(run.total, 1));
  res.progress = 50 * (part + (run.at == backup_state::step::checking ? 1 : 0));
  res.problem = known.backup_fault;
  if (res.problem.empty() && run.at == backup_state::step::failed)
    res.problem = "the last backup failed: " + run.why;
  if (res.problem.empty())
    res.problem = known.command_fault;
  if (known.all)
    for (const auto& x : *known.all)
      res.all.push_back({x.begun, x.state, x.bytes, x.path});
  return res;
}

void backup_scheduler::begin_backup(std::int64_t now) {
  // Remove unfinished backups first. After a crash they can fill the disk space
  // that the new backup needs. Complete ones stay until the new one has ended.
  prune(std::numeric_limits<std::size_t>::max());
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
  foreign_ = series_.look().foreign;
  auto path = series_.path_at(now, !foreign_.empty());
  // `start` fails while a manual backup is running. The scheduled backup is
  // then tried again at the next check.
  if (backups_.start(path, config_->backup.free_bytes_min, then).empty())
    under_way_ = std::move(outcome);
}

void backup_scheduler::end_backup(const backup_state& x, std::int64_t now) {
  if (!foreign_.empty())
    spdlog::error("[backup-foreign] {} is a backup of another store, so new "
                  "backups are marked as suspect. {} the backups of the other "
                  "store to another directory.",
                  foreign_,
                  config_->cluster.members.empty()
                    ? "Restore that backup, or move"
                    : "Check that the cluster has its data, and then move");
  if (x.at == backup_state::step::failed)
    plan_->failed(now, "the last scheduled backup failed: " + x.why);
  else if (!foreign_.empty())
    plan_->made(begun_, foreign_ + " belongs to another store");
  else if (!x.damage.empty())
    plan_->made(
      begun_, "the last scheduled backup contains corrupt data from the store");
  else
    plan_->made(begun_,
                x.behind ? "the last scheduled backup may lack messages" : "");
  if (x.good() && foreign_.empty())
    series_.expect(x.dir, begun_);
  // A backup can decay without a change of its files' times. So each one is
  // read again once a day, however often backups are made or retried.
  const auto early
    = x.at == backup_state::step::done ? times_.interval_s + 1 : 0;
  series_.expire(now - backup_times::day_s + early);
  prune_due_ = true;
}

void backup_scheduler::prune(std::size_t keep) {
  if (auto done = series_.prune(keep); !done)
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
  to.gauge(
    "jindou_backup_age_seconds",
    "Age in seconds of the last good backup, scheduled or manual. -1 if no "
    "good backup is known.",
    "", [this] { return static_cast<double>(last().backup_age_s); });
  for (auto state : {std::pair{"good", &report::backups_good},
                     {"corrupt", &report::backups_corrupt}})
    to.gauge(
      "jindou_backups",
      "Number of scheduled backups in backup.dir. The label state is good, "
      "or corrupt for those that are unreadable or do not match their "
      "checksum.",
      "state=\"" + std::string{state.first} + '"',
      [this, state] { return static_cast<double>(last().*state.second); });
  to.gauge(
    "jindou_backup_missing",
    "1 if the last scheduled backup failed, is suspect or lacks files, or if a "
    "scheduled backup is corrupt, has disappeared or is overdue. "
    "Otherwise 0, also when scheduled backups are off.",
    "", [this] { return last().backup_fault.empty() ? 0.0 : 1.0; });
  add_alert_gauges(to);
}

void backup_scheduler::add_alert_gauges(metrics& to) const {
  to.gauge("jindou_backup_files",
           "Number of files from files.dir in the newest scheduled backup.", "",
           [this] { return static_cast<double>(last().files); });
  to.gauge("jindou_backup_command_failed",
           "1 if the last run of backup.command failed. Otherwise 0.", "",
           [this] { return last().command_fault.empty() ? 0.0 : 1.0; });
  to.gauge("jindou_store_free_threshold_bytes",
           "The free space in bytes below which the alert JindouDiskFilling "
           "begins.",
           "", [this] {
             return static_cast<double>(
               actors::inspection::disk_alert_threshold(
                 config_->storage.free_bytes_min, last().disk_bytes));
           });
}

} // namespace jindou::app
