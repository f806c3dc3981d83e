#pragma once

#include "configs/src/parsers/time_of_day.hpp"

#include <cstdint>
#include <string>

namespace jindou::app {

/// The times at which backups are due: every day `at` a time, and from then on
/// after each interval.
struct backup_times {
  static constexpr std::int64_t day_s = 86'400;

  configs::time_of_day at;
  std::int64_t interval_s = day_s;

  /// Returns the latest of these times that is not after `now`.
  std::int64_t last_before(std::int64_t now) const;
};

/// Decides when the scheduled backup is due, and when the backups need an
/// operator's attention. A missed backup is due immediately.
/// Units: all times are seconds since 1970, and 0 means never.
class backup_plan {
public:
  /// `whole` is the start time of the last complete backup. `good` is the start
  /// time of the last complete backup that is not suspect. A suspect backup is
  /// one that may be corrupt, lack messages or hold the wrong store.
  backup_plan(backup_times times, std::int64_t whole, std::int64_t good,
              std::int64_t now);

  bool due(std::int64_t now) const;

  /// True if a backup may begin outside the schedule, because a restore or a
  /// gap has left the log without one. A failure and such a backup delay the
  /// next.
  bool allows_extra(std::int64_t now) const;

  void note_extra(std::int64_t now) {
    extra_ = now;
  }

  /// True if the last complete backup started at `begun`.
  bool is_newest(std::int64_t begun) const {
    return begun == whole_;
  }

  /// Records a complete backup that started at `begun`. `warning` says why the
  /// backup may be unsafe to restore, and is empty for a good backup.
  void made(std::int64_t begun, std::string warning);

  void failed(std::int64_t now, std::string why);

  /// Records that the backup that started at `begun` is gone or corrupt. That
  /// is a problem for an hour. The newest backup is due again at once, because
  /// the log and the off-site copy need it. Only a repeated loss causes a
  /// pause.
  void lost(std::int64_t begun, std::int64_t now, std::string why);

  /// Returns a description of the current backup problem, or "" if there is
  /// none.
  std::string fault(std::int64_t now) const;

private:
  backup_times times_;
  std::int64_t whole_;
  // The start time of the last good backup. If there is none, the time at which
  // this plan was created.
  std::int64_t good_;
  // The last failure or loss of the newest backup, and the pause after it.
  std::int64_t failed_ = 0;
  std::int64_t retry_s_ = 0;
  std::int64_t newest_lost_ = 0;
  std::int64_t extra_ = 0;
  std::string fault_;
  // The last loss of any backup, and its time.
  std::string loss_;
  std::int64_t lost_ = 0;
};

} // namespace jindou::app
