#include "apps/node/backup/backup_status.hpp"

#include "actors/inspection/alerts/disk_alerts.hpp"
#include "actors/inspection/alerts/offsite_alerts.hpp"
#include "messages/system/time.hpp"

#include <algorithm>

namespace jindou::app {

namespace {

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

void add_backup_problem(std::string& to, const char* subject,
                        const std::string& text) {
  if (!text.empty() && to.find(text) == std::string::npos)
    to.append(to.empty() ? "" : ". ").append(subject).append(text);
}

} // namespace

actors::inspection::backup_report backup_status::describe() const {
  const auto known = last();
  const auto run = state();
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
  const auto written = log();
  res.log_until_ms = written.complete_until_ms;
  res.offsite = offsite();
  const auto now_ms = machine_clock_ms();
  const auto log_problem = written.problem(std::chrono::steady_clock::now());
  res.offsite.state = offsite_state(res.offsite, !log_problem.empty(), now_ms);
  res.offsite_note = offsite_note(res.offsite, now_ms);
  add_backup_problem(res.problem, "", log_problem);
  add_backup_problem(res.problem, "off-site: ", res.offsite.problem);
  if (known.all)
    for (const auto& x : *known.all)
      res.all.push_back({x.begun, x.state, x.bytes, x.path});
  return res;
}

void backup_status::add_gauges(metrics& to,
                               const shared_options& config) const {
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
  for (auto kind : {std::pair{"good", &report::backups_good},
                    {"corrupt", &report::backups_corrupt}})
    to.gauge(
      "jindou_backups",
      "Number of scheduled backups in backup.dir. The label state is good, "
      "or corrupt for those that are unreadable or do not match their "
      "checksum.",
      "state=\"" + std::string{kind.first} + '"',
      [this, kind] { return static_cast<double>(last().*kind.second); });
  to.gauge(
    "jindou_backup_missing",
    "1 if the last scheduled backup failed, is suspect or lacks files, or if a "
    "scheduled backup is corrupt, has disappeared or is overdue. "
    "Otherwise 0, also when scheduled backups are off.",
    "", [this] { return last().backup_fault.empty() ? 0.0 : 1.0; });
  add_alert_gauges(to, config);
  add_continuous_gauges(to);
}

void backup_status::add_continuous_gauges(metrics& to) const {
  using namespace actors::inspection;
  to.gauge("jindou_backup_log_lag_seconds",
           "Seconds since the last moment up to which the log in backup.dir is "
           "complete. -1 if the node keeps no such log.",
           "", [this] {
             const auto until = log().complete_until_ms;
             const auto lag = std::max(machine_clock_ms(), until) - until;
             return until == 0 ? -1.0 : static_cast<double>(lag) / 1'000;
           });
  to.gauge(
    "jindou_offsite_lag_seconds",
    "Seconds since the last moment up to which the copy at backup.url "
    "has all messages and files. Before the node knows such a moment, it "
    "counts from its start. -1 without backup.url.",
    "", [this] {
      return static_cast<double>(offsite_lag_s(offsite(), machine_clock_ms()));
    });
  to.gauge("jindou_offsite_history_age_seconds",
           "Age in seconds of the oldest history at backup.url, also that of "
           "another or an earlier node. -1 if none is known.",
           "", [this] {
             return static_cast<double>(
               offsite_age_s(offsite(), machine_clock_ms()));
           });
  to.gauge("jindou_offsite_files_waiting",
           "Number of new files that wait for their upload to backup.url.", "",
           [this] { return static_cast<double>(offsite().files_waiting); });
}

void backup_status::add_alert_gauges(metrics& to,
                                     const shared_options& config) const {
  to.gauge("jindou_backup_files",
           "Number of files from files.dir in the newest scheduled backup.", "",
           [this] { return static_cast<double>(last().files); });
  to.gauge("jindou_offsite_failing",
           "1 if the node cannot write or read the copy at backup.url, or has "
           "not repaired it yet. Otherwise 0.",
           "", [this] { return offsite().is_failing ? 1.0 : 0.0; });
  to.gauge("jindou_offsite_damaged",
           "1 for an hour after the node has found a missing or damaged object "
           "at backup.url. Otherwise 0.",
           "", [this] {
             return was_offsite_damaged(offsite(), machine_clock_ms()) ? 1.0
                                                                       : 0.0;
           });
  to.gauge("jindou_backup_command_failed",
           "1 if the last run of backup.command failed. Otherwise 0.", "",
           [this] { return last().command_fault.empty() ? 0.0 : 1.0; });
  to.gauge("jindou_store_free_threshold_bytes",
           "The free space in bytes below which the alert JindouDiskFilling "
           "begins.",
           "", [this, config] {
             return static_cast<double>(
               actors::inspection::disk_alert_threshold(
                 config->storage.free_bytes_min, last().disk_bytes));
           });
}

} // namespace jindou::app
