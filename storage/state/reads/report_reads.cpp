#include "storage/state/reads/report_reads.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

result<listed_reports> view_of(const fetch_report_list& what, state& of) {
  const auto& from = what.after;
  auto rows = of.rows().list(
    rows_with<keyed::report_list_row>(from.list).after(from.position, from.id),
    std::min(what.limit, fetch_report_list::rows_max));
  if (!rows)
    return rows.error();
  return listed_reports{*std::move(rows), of.mark().applied};
}

result<std::optional<stored_report>> view_of(const fetch_report& what,
                                             state& of) {
  auto head = of.rows().find<keyed::report_row>(what.id);
  if (!head)
    return head.error();
  if (!*head)
    return std::optional<stored_report>{};
  auto filed = of.rows().find<keyed::filed_report_row>(what.id);
  if (!filed)
    return filed.error();
  stored_report res{**std::move(head), filed->value_or(stored_report{}.filed)};
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<keyed::report_part_row>(values);
    if (!what.with_evidence && x.place >= keyed::report_place::name)
      return false;
    res.parts.push_back(std::move(x));
    return true;
  };
  if (auto done
      = of.rows().scan(rows_with<keyed::report_part_row>(what.id), add);
      !done)
    return done.error();
  return std::optional{std::move(res)};
}

} // namespace jindou::storage
