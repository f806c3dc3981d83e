#include "apps/node/backup/backup_plan.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::int64_t backup_retry_s = 3'600;

/// A disk that loses each backup gets the next one after this time, and then
/// after twice as long, up to `backup_retry_s`.
constexpr std::int64_t repeated_loss_pause_s = 60;

/// A disk that causes a gap again and again must not cause a backup each time.
constexpr std::int64_t extra_backup_pause_s = 600;

/// A small correction of the clock causes no further backup.
constexpr std::int64_t backup_clock_error_s_max = 60;

/// A time in the future is from a clock that was ahead.
bool is_recent(std::int64_t time, std::int64_t age, std::int64_t now) {
  return time <= now && now - time < age;
}

/// A problem is reported when the last good backup reaches this age. For daily
/// backups, it is 30 hours. That allows for the longest day (25 hours) and for
/// several hours to copy a large store.
std::int64_t backup_late_hours(std::int64_t interval_s) {
  return std::min<std::int64_t>(2 * interval_s / 3'600 + 2, 30);
}

} // namespace

std::int64_t backup_times::last_before(std::int64_t now) const {
  const auto first = at.last_before(now);
  // A day of 25 hours gets no second daily backup.
  return interval_s >= day_s ? first : now - (now - first) % interval_s;
}

backup_plan::backup_plan(backup_times times, std::int64_t whole,
                         std::int64_t good, std::int64_t now)
    : times_(times),
      whole_(whole),
      good_(good != 0 ? good : now),
      fault_(whole > good ? "the last scheduled backup is suspect" : "") {
  // nop
}

bool backup_plan::due(std::int64_t now) const {
  // Compare with != instead of >. Otherwise a backup that was made while the
  // clock was years ahead would prevent all later backups.
  return (times_.last_before(now) != times_.last_before(whole_)
          || whole_ > now + backup_clock_error_s_max)
         && !is_recent(failed_, std::min(retry_s_, times_.interval_s), now);
}

bool backup_plan::allows_extra(std::int64_t now) const {
  return !is_recent(failed_, retry_s_, now)
         && !is_recent(extra_, extra_backup_pause_s, now);
}

void backup_plan::made(std::int64_t begun, std::string warning) {
  whole_ = begun;
  good_ = warning.empty() ? begun : good_;
  fault_ = std::move(warning);
}

void backup_plan::failed(std::int64_t now, std::string why) {
  failed_ = now;
  retry_s_ = backup_retry_s;
  fault_ = std::move(why);
}

void backup_plan::lost(std::int64_t begun, std::int64_t now, std::string why) {
  lost_ = now;
  loss_ = std::move(why);
  if (!is_newest(begun))
    return;
  // A loss counts only if it causes a backup that was not due anyway.
  const auto is_repeated
    = !due(now)
      && is_recent(std::exchange(newest_lost_, now), 2 * backup_retry_s, now);
  retry_s_ = is_repeated
               ? std::clamp(2 * retry_s_, repeated_loss_pause_s, backup_retry_s)
               : 0;
  failed_ = now;
  fault_ = loss_;
  whole_ = 0;
}

std::string backup_plan::fault(std::int64_t now) const {
  auto hours = (now - good_) / 3'600;
  if (fault_.empty() && hours >= backup_late_hours(times_.interval_s))
    return "no good scheduled backup for " + std::to_string(hours) + " hours";
  return fault_.empty() && is_recent(lost_, backup_retry_s, now) ? loss_
                                                                 : fault_;
}

} // namespace jindou::app
