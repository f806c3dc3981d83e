#include "actors/chat/reports/api/report_filing.hpp"

#include "actors/chat/reports/api/evidence.hpp"
#include "actors/chat/reports/api/evidence_reads.hpp"
#include "actors/chat/reports/report_reads.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "actors/http/api/daily_limit.hpp"
#include "actors/http/api/steps.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/rate_limits.hpp"
#include "messages/tables/feature_rows.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// The command checks the limit again. This check keeps a user who has reached
/// it from writing evidence into the log.
waiting<result<void>> need_daily_report(http_call& call, const report& x) {
  using keyed::daily_reports_row;
  CO_TRY(row, co_await call.find<daily_reports_row>(x.reporter));
  const auto now = static_cast<std::uint64_t>(call.options.port->cluster_ms());
  if (row && !row->charge(x.reason, now))
    co_return errc::too_large;
  co_return result<void>{};
}

/// Numbers the filing in `copy`. Returns false if the report is open and would
/// gain nothing.
bool prepare_filing(evidence_copy& copy, const report* old) {
  copy.filing = 1;
  if (old == nullptr || !old->evidence)
    return true;
  const auto all = copies_in(*old->evidence);
  copy.filing = all.back()->filing + 1;
  return old->state != report_state::open
         || (all.size() < keyed::report_copy_row::filings_max
             && adds_evidence(copy, *old->evidence));
}

waiting<result<void>> propose_filing(http_call& call, report& x) {
  auto ready = co_await need_daily_report(call, x);
  if (ready && x.evidence)
    ready = co_await hold_evidence(call, x, *x.evidence);
  if (!ready)
    co_return ready;
  CO_TRY(done,
         co_await call.apply(data_owner::user(x.reporter), added_filing_of(x)));
  call.options.counters->add(counter::reports_filed, done.changed);
  co_return result<void>{};
}

/// Errors: `errc::too_large` beyond the daily limit.
waiting<result<void>> store_report(http_call& call, report& x) {
  CO_TRY(view, co_await reporter_view::read(call, x.reporter, x.channel));
  x.id = report_id_of(x, call.group_of(data_owner::user(x.reporter)));
  std::vector<std::string> ids{x.id};
  CO_TRY(found, co_await find_reports(call, std::move(ids), true));
  const auto* old = found.empty() ? nullptr : &found.front();
  const auto is_open = old != nullptr && old->state == report_state::open;
  auto done = co_await add_evidence(call, x, view);
  if (done && x.evidence && prepare_filing(*x.evidence, old))
    done = co_await propose_filing(call, x);
  // A retry must succeed, even if it can add nothing.
  if (is_open && !done
      && (done.error() == errc::too_large || done.error() == errc::not_found))
    co_return result<void>{};
  co_return done;
}

} // namespace

waiting<result<std::string, api_error>> file_report(http_call& call, report x) {
  const auto done = co_await store_report(call, x);
  if (done)
    co_return std::move(x.id);
  const auto why = done.error();
  if (why == errc::not_found || why == errc::not_subscribed)
    co_return message_error_of(why);
  if (why != errc::too_large)
    co_return error_of(why, call.options.node);
  call.options.counters->add(counter::reports_rejected);
  co_return daily_limit_reached(
    "a user can file at most " + std::to_string(rate_limits::reports.amount)
      + " reports a day. The limit starts again at midnight UTC",
    call.options.port->cluster_ms());
}

waiting<void> report_block(http_call& call, std::string uid,
                           std::string target) {
  if (!call.options.config->moderation.report_blocks)
    co_return;
  report x;
  x.reason = report_reason::blocked;
  x.channel = {channel_type::person, person_channel_id(uid, target)};
  x.reporter = std::move(uid);
  if (!co_await file_report(call, std::move(x)))
    call.options.counters->add(counter::blocks_unreported);
}

} // namespace jindou::actors::http
