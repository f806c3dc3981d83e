#include "actors/chat/reports/report_selection.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <map>
#include <tuple>
#include <utility>

namespace jindou::actors {

namespace {

constexpr std::array reasons_by_seriousness{
  report_reason::child_safety, report_reason::violence, report_reason::sexual,
  report_reason::harassment,   report_reason::spam,     report_reason::other,
  report_reason::blocked};

static_assert(reasons_by_seriousness.size() == report_reason_names.size());

/// The place of a report in the queue. As a cursor it is `RANK-OPENED-ID`.
struct queue_place {
  std::uint64_t rank = 0;
  std::uint64_t opened = 0;
  std::string_view id = {};
  std::string_view reporter = {};

  bool operator<(const queue_place& other) const {
    return std::tie(rank, opened, id)
           < std::tie(other.rank, other.opened, other.id);
  }
};

std::optional<queue_place> queue_place_in(std::string_view cursor) {
  queue_place res;
  if (cursor.empty())
    return res;
  for (auto* number : {&res.rank, &res.opened}) {
    const auto read = take_leading_number<std::uint64_t>(cursor);
    if (!read || !cursor.starts_with('-'))
      return std::nullopt;
    *number = *read;
    cursor.remove_prefix(1);
  }
  res.id = cursor;
  if (res.id.size() != keyed::report_id_bytes)
    return std::nullopt;
  return res;
}

std::uint64_t rank_of_reason(report_reason x) {
  return static_cast<std::uint64_t>(std::ranges::find(reasons_by_seriousness, x)
                                    - reasons_by_seriousness.begin());
}

/// The result points into `all`. All erased reporters count as one.
std::vector<queue_place> sorted_places(const std::vector<report_summary>& all,
                                       report_order order) {
  const auto ranks = order == report_order::serious;
  std::vector<queue_place> res;
  res.reserve(all.size());
  for (const auto& x : all)
    res.push_back(
      {ranks ? rank_of_reason(x.reason) : 0, x.opened, x.id, x.reporter});
  std::sort(res.begin(), res.end());
  if (!ranks)
    return res;
  std::map<std::string_view, std::size_t> counts;
  for (auto& x : res)
    if (++counts[x.reporter] > ranked_per_reporter_max)
      x.rank += reasons_by_seriousness.size();
  std::sort(res.begin(), res.end());
  return res;
}

} // namespace

bool report_selection::matches(const report_summary& x) const {
  return reason.value_or(x.reason) == x.reason
         && kind.value_or(x.kind) == x.kind
         && (reporter.empty() || reporter == x.reporter)
         && (target.empty() || target == x.target.id);
}

bool report_selection::is_plain() const {
  return order == report_order::oldest && !reason && !kind && reporter.empty()
         && target.empty();
}

std::optional<selected_reports> select_reports(std::vector<report_summary> all,
                                               const report_selection& by,
                                               std::string_view after,
                                               std::size_t limit) {
  const auto from = queue_place_in(after);
  if (!from)
    return std::nullopt;
  std::erase_if(all, [&by](const auto& x) { return !by.matches(x); });
  const auto places = sorted_places(all, by.order);
  selected_reports res;
  res.total = places.size();
  auto i = std::upper_bound(places.begin(), places.end(), *from);
  for (; i != places.end() && res.ids.size() < limit; ++i)
    res.ids.emplace_back(i->id);
  if (i != places.end()) {
    const auto& last = *(i - 1);
    res.next = std::to_string(last.rank) + '-' + std::to_string(last.opened)
               + '-' + res.ids.back();
  }
  return res;
}

} // namespace jindou::actors
