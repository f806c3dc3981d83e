#include "actors/chat/reports/report_reads.hpp"

#include "actors/basics/log.hpp"
#include "actors/chat/files/hold_reads.hpp"
#include "actors/chat/reports/report_queue.hpp"
#include "actors/chat/reports/report_rows.hpp"
#include "actors/chat/reports/report_search.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/visible_text.hpp"

#include <algorithm>
#include <iterator>
#include <tuple>
#include <utility>

namespace jindou::actors {

namespace {

using keyed::report_list_row;

/// A cursor is `POSITION-ID`, so it stays valid when its report is closed.
std::string report_cursor_at(const report_list_row& x) {
  return std::to_string(x.position) + '-' + x.id;
}

bool read_report_cursor(std::string_view text, report_list_row& to) {
  if (text.empty())
    return true;
  const auto position = take_leading_number<std::uint64_t>(text);
  if (!position || !text.starts_with('-'))
    return false;
  to.position = *position;
  to.id = text.substr(1);
  return to.position <= INT64_MAX && group_in_report_id(to.id);
}

/// Merges the lists of all Raft groups, and returns the first `limit` rows.
waiting<result<std::vector<report_list_row>>>
first_listed_reports(node_call& call, report_list_row after,
                     std::size_t limit) {
  std::vector<fetch_report_list> queries;
  for (const auto owner : call.data_groups())
    queries.push_back({call.group_of(owner), after, limit, {}});
  auto found = co_await call.read_all(std::move(queries));
  std::vector<report_list_row> res;
  for (auto& x : found) {
    CO_TRY(x);
    std::ranges::move(x->rows, std::back_inserter(res));
  }
  std::ranges::sort(res, {}, [](const report_list_row& x) {
    return std::tie(x.position, x.id);
  });
  res.resize(std::min(res.size(), limit));
  co_return res;
}

/// Returns the ids of a page of the stored list, and fills in `to.next`.
waiting<result<std::vector<std::string>>>
stored_page(node_call& call, report_state state, std::string after,
            std::size_t limit, report_page& to) {
  report_list_row from{state == report_state::open
                         ? keyed::report_list::open
                         : keyed::report_list::closed};
  if (!read_report_cursor(after, from))
    co_return errc::invalid_argument;
  CO_TRY(rows, co_await first_listed_reports(call, from, limit + 1));
  if (rows.size() > limit) {
    rows.pop_back();
    to.next = report_cursor_at(rows.back());
  }
  std::vector<std::string> res;
  res.reserve(rows.size());
  for (auto& x : rows)
    res.push_back(std::move(x.id));
  co_return res;
}

/// The same with a filter or another order.
waiting<result<std::vector<std::string>>>
selected_page(node_call& call, const report_selection& by, std::string after,
              std::size_t limit, report_page& to) {
  auto groups = call.data_groups();
  if (!by.reporter.empty())
    groups.assign(1, data_owner::user(by.reporter));
  CO_TRY(found, co_await search_reports(call, by.state, std::move(groups)));
  auto page = select_reports(std::move(found.all), by, after, limit);
  if (!page)
    co_return errc::invalid_argument;
  to.next = std::move(page->next);
  to.total = page->total;
  to.is_partial = found.is_partial;
  co_return std::move(page->ids);
}

/// Removes the files that an erasure or /file/delete has taken from the report.
waiting<result<void>> drop_revoked_files(node_call& call, const std::string& id,
                                         report_evidence& from) {
  std::vector<std::vector<std::string>*> lists;
  for (auto* copy : copies_in(from))
    std::ranges::copy(key_lists_in(*copy), std::back_inserter(lists));
  const auto group = group_in_report_id(id).value_or(0);
  std::vector<hold_place> places;
  for (const auto* keys : lists)
    for (const auto& key : *keys)
      if (is_managed_key(key))
        places.push_back(hold_place::in_report(group, id, key));
  CO_TRY(holds, co_await read_holds(call, places));
  for (std::size_t i = 0; i < places.size(); ++i)
    if (const auto& x = holds[i]; !x || !x->is_live())
      for (auto* keys : lists)
        std::erase(*keys, places[i].id.key);
  co_return result<void>{};
}

} // namespace

waiting<result<std::vector<report>>> find_reports(node_call& call,
                                                  std::vector<std::string> ids,
                                                  bool with_evidence) {
  const auto last_group = call.data_groups().size();
  std::vector<fetch_report> queries;
  for (auto& id : ids)
    if (const auto group = group_in_report_id(id).value_or(0);
        group != 0 && group <= last_group)
      queries.push_back({group, std::move(id), with_evidence, {}});
  std::vector<report> res;
  if (queries.empty())
    co_return res;
  auto found = co_await call.read_all(std::move(queries));
  for (auto& x : found) {
    CO_TRY(x);
    if (auto& stored = *x)
      res.push_back(report_from(*std::move(stored), with_evidence));
  }
  co_return res;
}

waiting<result<report_page>> list_reports(node_call& call, report_selection by,
                                          std::string after,
                                          std::size_t limit) {
  if (limit == 0 || limit > reports_at_once_max)
    limit = reports_at_once_max;
  report_page res;
  auto reading = by.is_plain() ? stored_page(call, by.state, after, limit, res)
                               : selected_page(call, by, after, limit, res);
  CO_TRY(ids, co_await std::move(reading));
  CO_TRY(found, co_await find_reports(call, std::move(ids), false));
  res.reports = std::move(found);
  // Another call may have closed or reopened one between the two reads.
  std::erase_if(res.reports,
                [&](const auto& x) { return x.state != by.state; });
  co_return res;
}

waiting<result<report>> read_report(node_call& call, shared_options config,
                                    std::string id, std::string reader) {
  const auto shows = config->inspection.payloads_on;
  std::vector<std::string> one{std::move(id)};
  CO_TRY(found, co_await find_reports(call, std::move(one), shows));
  if (found.empty())
    co_return errc::not_found;
  if (auto& x = found.front(); x.evidence)
    CO_TRY(co_await drop_revoked_files(call, x.id, *x.evidence));
  log().info("[report-read] {} has read the report {}, {} its evidence",
             visible(reader), found.front().id, shows ? "with" : "without");
  co_return std::move(found.front());
}

} // namespace jindou::actors
