#include "actors/chat/reports/service/report_sweep.hpp"

#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"

#include <algorithm>
#include <vector>

namespace jindou::actors {

namespace {

/// Limits one proposal, and so the pause of the applier, to about 1,000 rows.
constexpr std::size_t expiries_per_sweep_max = 64;

waiting<void> expire_reports(node_call call, metrics& counters, group_id group,
                             std::uint64_t now) {
  const fetch_report_list query{
    group, {keyed::report_list::expiring}, expiries_per_sweep_max, {}};
  const auto found = co_await call.read_local(query);
  if (!found)
    co_return;
  std::vector<command::any> all;
  for (const auto& x : found->rows)
    if (x.position <= now)
      all.emplace_back(command::report_expire{x.id, now});
  if (all.empty())
    co_return;
  if (const auto done = co_await call.propose(data_owner::group(group), all))
    for (const auto& x : *done)
      counters.add(counter::reports_expired, x.changed);
}

} // namespace

waiting<open_report_count> sweep_reports(const service_context& context,
                                         metrics& counters,
                                         std::uint64_t confirmed_ms) {
  const auto& slots = context.node().slots();
  const auto now = static_cast<std::uint64_t>(context.node().cluster_ms());
  auto oldest = now;
  open_report_count res;
  for (group_id group = 1; group < slots.groups.size(); ++group) {
    if (slots.cache_validity->leads(group))
      co_await expire_reports(context.call(), counters, group, confirmed_ms);
    const fetch_report_list query{
      group, {keyed::report_list::open}, fetch_report_list::rows_max, {}};
    const auto found = co_await context.call().read_local(query);
    if (!found || found->rows.empty())
      continue;
    res.reports += found->rows.size();
    oldest = std::min(oldest, found->rows.front().position);
  }
  res.oldest_waited_s = (now - oldest) / 1'000;
  co_return res;
}

} // namespace jindou::actors
