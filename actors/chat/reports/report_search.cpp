#include "actors/chat/reports/report_search.hpp"

#include "actors/chat/reports/report_queue.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace jindou::actors {

namespace {

/// The applier looks up three rows for each, and applies nothing meanwhile.
constexpr std::size_t summaries_per_query = 100;

} // namespace

waiting<result<searched_reports>>
search_reports(node_call& call, report_state state, data_owners groups) {
  const keyed::report_list_row start{state == report_state::open
                                       ? keyed::report_list::open
                                       : keyed::report_list::closed};
  call.catch_up_ahead();
  std::vector<fetch_report_list> left;
  for (const auto owner : groups)
    left.push_back(
      {call.group_of(owner), start, summaries_per_query, {}, true});
  searched_reports res;
  // The groups take turns, so that one of them cannot use up the limit.
  for (std::size_t i = 0; i < left.size(); ++i) {
    res.is_partial = res.all.size() >= searched_reports_max;
    if (res.is_partial)
      break;
    auto query = left[i];
    CO_TRY(found, co_await call.read(query));
    std::ranges::move(found.summaries, std::back_inserter(res.all));
    if (found.rows.size() == summaries_per_query) {
      query.after = found.rows.back();
      left.push_back(std::move(query));
    }
  }
  co_return res;
}

} // namespace jindou::actors
