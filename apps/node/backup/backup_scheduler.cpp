#include "apps/node/backup/backup_scheduler.hpp"

#include "messages/system/time.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <filesystem>
#include <limits>
#include <thread>
#include <utility>
#include <vector>

namespace jindou::app {

namespace {

using namespace std::chrono_literals;

/// A backup.dir with many files must not delay the start of the node for long.
constexpr auto spare_count_wait_max = 3s;

/// A job calls it after each MiB of a verification. It limits the reads to 125
/// MiB per second, because the backups may be on the disk of the store. Returns
/// false if the job must stop.
bool pause_verification(const std::stop_token& stop) {
  std::this_thread::sleep_for(8ms);
  return !stop.stop_requested();
}

} // namespace

/// What one look at the disks has found.
struct backup_scheduler::survey {
  std::vector<storage::backup_series::loss> losses;
  storage::store_size size;
  std::uint64_t disk_bytes = 0;
  std::string files_fault;
};

backup_scheduler::backup_scheduler(actors::service_context& context,
                                   backup_parts parts, schedule_parts schedule)
    : context_(context),
      config_(parts.config),
      status_(parts.status),
      files_(parts.files),
      space_(parts.space),
      schedule_(std::move(schedule)),
      log_(std::make_shared<log_pruner>(config_, status_)),
      series_(std::make_shared<storage::backup_series>(
        config_->backup.dir, config_->node.id, schedule_.store)),
      times_{*configs::time_of_day::parse(config_->backup.time),
             config_->backup.interval / 1s},
      runner_(context, std::move(parts)),
      command_(context, config_) {
  // nop
}

/// A node that starts on a disk full of backups must accept its first message.
actors::waiting<void> backup_scheduler::prepare() {
  if (!space_->is_on())
    co_return;
  context_.start(count_spare_backups());
  const auto deadline = context_.now() + spare_count_wait_max;
  while (context_.now() < deadline
         && (!has_counted_spare_ || space_->delays_messages()))
    co_await context_.sleep_for(5ms);
}

/// It uses a copy of the series, because `run` must find each loss itself.
actors::waiting<void> backup_scheduler::count_spare_backups() {
  auto job
    = [series = *series_, space = space_,
       origin = schedule_.cluster_origin()](const std::stop_token&) mutable {
        series.join_cluster(origin);
        space->update(series, "", [&] { series.scan(backup_clock_s()); });
      };
  co_await context_.run_blocking(std::move(job));
  has_counted_spare_ = true;
}

/// It runs beside `step`, which can wait for a verification or a backup.
actors::waiting<void> backup_scheduler::keep_space_for_messages() const {
  while (space_->is_on()) {
    if (space_->is_short_for_messages()) {
      auto job = [space = space_](const std::stop_token&) {
        space->make_space_for_messages();
      };
      co_await context_.run_blocking(std::move(job));
    }
    co_await context_.sleep_for(250ms);
  }
}

actors::waiting<void> backup_scheduler::run() {
  context_.start(keep_space_for_messages());
  co_await runner_.remove_interrupted();
  for (;;) {
    const auto pause = co_await step(backup_clock_s());
    co_await context_.wait_for_work(context_.now() + pause);
  }
}

actors::waiting<std::chrono::milliseconds>
backup_scheduler::step(std::int64_t now) {
  if (const auto ended = std::exchange(ended_, std::nullopt))
    end_backup(*ended, now);
  const auto scans = !under_way_ && !config_->backup.dir.empty();
  // Ask first: a member that serves knows its cluster, and so its backups.
  const auto serves = schedule_.serves();
  const auto disks = co_await look_at_disks(scans, now);
  if (scans && !plan_) {
    const auto found = series_->look();
    plan_.emplace(times_, found.whole, found.good, now);
  }
  for (const auto& x : disks.losses)
    note(x, now);
  if (scans && serves)
    co_await start_due_work(now);
  publish(disks, now);
  if (!under_way_ && (prune_due_ || series_->has_unverified())) {
    co_await verify_and_prune(now);
    co_return 0ms;
  }
  if (!under_way_ && files_->is_check_due(series_->look(), now))
    co_await check_files(now);
  if (scans && must_poll(serves, now))
    co_return 250ms;
  co_return std::min(10'000ms, times_.interval_s * 250ms);
}

/// No message says that the node has begun to serve, or the log its history.
bool backup_scheduler::must_poll(bool serves, std::int64_t now) const {
  const auto is_idle
    = !under_way_ && !command_.is_running() && !runner_.is_busy();
  return (!serves && plan_->due(now)) || log_->is_starting()
         || (is_idle && is_extra_backup_due(now));
}

actors::waiting<backup_scheduler::survey>
backup_scheduler::look_at_disks(bool scans, std::int64_t now) const {
  return context_.run_blocking(
    [scans, now, series = series_, files = files_, space = space_, log = log_,
     read = command_.read_backup(), dir = config_->node.data_dir,
     origin = schedule_.cluster_origin(),
     before = status_->last().size](const std::stop_token&) {
      survey res;
      if (scans) {
        series->join_cluster(origin);
        space->update(*series, read, [&] { res.losses = series->scan(now); });
        log->prune(*series);
      }
      const auto size = storage::size_of_store(dir);
      res.size = size ? *size : before;
      std::error_code unknown;
      const auto disk = std::filesystem::space(dir, unknown);
      res.disk_bytes = unknown ? 0 : disk.capacity;
      const auto found = series->look();
      res.files_fault = files->fault(found);
      files->publish(found, res.size.used + res.size.reusable);
      return res;
    });
}

/// A backup, the removal of old ones and the command take turns. So a short
/// interval cannot fill the disk, and no backup is removed under the command.
actors::waiting<void> backup_scheduler::start_due_work(std::int64_t now) {
  if (prune_due_ || command_.is_running())
    co_return;
  command_.start_if_due(series_->list(), now);
  const auto is_extra = !plan_->due(now) && is_extra_backup_due(now);
  if (command_.is_running() || !(plan_->due(now) || is_extra)
      || runner_.is_busy())
    co_return;
  // The new backup may need the space of those that a verification makes spare.
  if (space_->awaits_verification() && series_->has_unverified())
    co_return;
  // A backup from a time when the clock was ahead can have the new one's name.
  if (series_->look().whole == now)
    co_return;
  // Remove unfinished backups first. After a crash they can fill the disk space
  // that the new backup needs. Complete ones stay until the new one has ended.
  co_await prune(std::numeric_limits<std::size_t>::max());
  begin_backup(now);
  if (is_extra && under_way_)
    plan_->note_extra(now);
}

bool backup_scheduler::is_extra_backup_due(std::int64_t now) const {
  return plan_->allows_extra(now)
         && !series_->has_base_for(status_->log().history);
}

/// Verifies one backup per call, so that each result is published at once and
/// a due backup does not wait for all of them.
actors::waiting<void> backup_scheduler::verify_and_prune(std::int64_t now) {
  if (!series_->has_unverified()) {
    prune_due_ = false;
    // A clock that has jumped ahead has caused a backup before its time.
    co_await prune(config_->backup.keep + (schedule_.trusts_clock() ? 0 : 1));
    co_return;
  }
  auto job = [series = series_, space = space_, read = command_.read_backup(),
              now](const std::stop_token& stop) {
    // A backup that is deleted during its verification is not corrupt.
    const auto deletions = space->deletions();
    const auto is_undisturbed = [&] { return space->deletions() == deletions; };
    space->update(*series, read, [] {});
    const auto loss = series->verify_next(now, [&](auto, auto) {
      return pause_verification(stop) && is_undisturbed();
    });
    space->update(*series, read, [] {});
    return loss && series->knows(loss->path) ? loss : std::nullopt;
  };
  const auto loss = co_await context_.run_blocking(std::move(job));
  if (loss)
    note(*loss, now);
}

actors::waiting<void> backup_scheduler::check_files(std::int64_t now) const {
  return context_.run_blocking([files = files_, found = series_->look(),
                                now](const std::stop_token& stop) {
    files->check(found, now, [&stop] { return pause_verification(stop); });
  });
}

actors::waiting<void> backup_scheduler::prune(std::size_t keep) const {
  const auto usual_since
    = backup_clock_s()
      - (static_cast<std::int64_t>(config_->backup.keep) * times_.interval_s);
  return context_.run_blocking([series = series_, space = space_, log = log_,
                                read = command_.read_backup(), keep,
                                usual_since](const std::stop_token&) {
    if (log->shares_folder())
      return;
    space->update(*series, read, [&] {
      warn_unless_removed(series->prune(keep, usual_since));
    });
  });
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

void backup_scheduler::publish(const survey& disks, std::int64_t now) const {
  backup_status::report next;
  next.size = disks.size;
  next.disk_bytes = disks.disk_bytes;
  next.command_fault = command_.fault();
  const auto found = series_->look();
  const auto manual = status_->last_good_manual.load();
  // A time in the future is from a clock that was ahead.
  const auto good
    = manual > machine_clock_ms()
        ? found.good
        : std::max(found.good, static_cast<std::int64_t>(manual / 1'000));
  next.backup_age_s = good == 0 ? -1 : std::max<std::int64_t>(now - good, 0);
  next.backup_fault = plan_ ? plan_->fault(now) : "";
  if (next.backup_fault.empty() && !found.corrupt.empty())
    next.backup_fault = found.corrupt.front() + " is corrupt";
  if (next.backup_fault.empty())
    next.backup_fault = disks.files_fault;
  if (next.backup_fault.empty())
    next.backup_fault = status_->log().fault;
  next.files = found.files.count;
  next.backups_good = found.good_count;
  next.backups_corrupt = found.corrupt.size();
  next.all
    = std::make_shared<const std::vector<storage::backup_series::listed>>(
      series_->list());
  const auto& fault
    = next.backup_fault.empty() ? next.command_fault : next.backup_fault;
  if (fault.empty())
    context_.note_success();
  else
    context_.note_error(fault);
  status_->publish(std::move(next));
}

void backup_scheduler::begin_backup(std::int64_t now) {
  begun_ = now;
  // If the newest good backup belongs to another store, mark the new backup as
  // suspect. The node may have started with an empty data directory, and an
  // operator who restores the newest good backup must not get that store.
  foreign_ = series_->look().foreign;
  // `start` fails while a manual backup is running, whose end causes the next
  // attempt.
  under_way_ = runner_
                 .start(series_->path_at(now, !foreign_.empty()),
                        [this](const backup_state& x) { ended_ = x; })
                 .empty();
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
    series_->expect(x.dir, begun_);
  // A backup can decay without a change of its files' times. So each one is
  // read again once a day, however often backups are made or retried.
  const auto early
    = x.at == backup_state::step::done ? times_.interval_s + 1 : 0;
  series_->expire(now - backup_times::day_s + early);
  under_way_ = false;
  prune_due_ = true;
}

} // namespace jindou::app
