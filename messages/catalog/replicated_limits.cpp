// Applies the rows of messages/rate_limits.def with the scope `replicated`. The
// functions are not in their headers, which most sources include.

#include "messages/chat/push/push_tables.hpp"
#include "messages/chat/reports/report_tables.hpp"
#include "messages/rate_limits.hpp"

namespace jindou::keyed {

// With another value, two releases would apply the same log entry differently.
// A new value needs a new row and a feature level.
static_assert(rate_limits::reports
              == rate_limits::fixed(20, rate_limits::utc_day));
static_assert(rate_limits::block_reports
              == rate_limits::fixed(100, rate_limits::utc_day));
static_assert(rate_limits::push_registrations
              == rate_limits::fixed(30, rate_limits::hour));

bool daily_reports_row::charge(report_reason reason, std::uint64_t time) {
  if (const auto today = time / report_row::day_ms; today != day) {
    day = today;
    reports = blocks = 0;
  }
  return reason == report_reason::blocked
           ? ++blocks <= rate_limits::block_reports.amount
           : ++reports <= rate_limits::reports.amount;
}

bool push_changes_row::charge(std::uint64_t time) {
  if (time >= since + hour_ms || time + hour_ms <= since) {
    since = time;
    changes = 0;
  }
  return ++changes <= rate_limits::push_registrations.amount;
}

} // namespace jindou::keyed
