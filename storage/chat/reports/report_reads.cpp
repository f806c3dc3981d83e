#include "storage/chat/reports/report_reads.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Filing 0 has only the creator of a group, which is no evidence.
result<void> add_report_copies(const fetch_report& what, state& of,
                               stored_report& to) {
  using keyed::report_copy_row;
  TRY(copies, what.with_evidence
                ? of.rows().list(rows_with<report_copy_row>(what.id))
                : of.rows().list(rows_with<report_copy_row>(what.id, 0)));
  to.copies = std::move(copies);
  TRY(kept, of.rows().has<keyed::kept_subject_row>(what.id));
  to.has_erased_subject = kept;
  return {};
}

} // namespace

namespace {

result<report_summary> report_summary_of(const keyed::report_list_row& x,
                                         state& of) {
  TRY(head, of.rows().find<keyed::report_row>(x.id));
  TRY(filed, of.rows().find<keyed::filed_report_row>(x.id));
  TRY(target, of.rows().find<keyed::report_part_row>(
                x.id, keyed::report_place::target));
  const auto row = head.value_or(keyed::report_row{x.id});
  return report_summary{x.id,
                        x.position,
                        row.kind,
                        row.reason,
                        filed.value_or(keyed::filed_report_row{x.id}).uid,
                        target.value_or(keyed::report_part_row{}).channel};
}

} // namespace

result<listed_reports> view_of(const fetch_report_list& what, state& of) {
  const auto& from = what.after;
  TRY(rows, of.rows().list(rows_with<keyed::report_list_row>(from.list).after(
                             from.position, from.id),
                           std::min(what.limit, fetch_report_list::rows_max)));
  listed_reports res{std::move(rows), of.mark().applied};
  if (!what.with_summaries)
    return res;
  for (const auto& row : res.rows) {
    TRY(summary, report_summary_of(row, of));
    res.summaries.push_back(std::move(summary));
  }
  return res;
}

result<std::optional<stored_report>> view_of(const fetch_report& what,
                                             state& of) {
  TRY(head, of.rows().find<keyed::report_row>(what.id));
  if (!head)
    return std::optional<stored_report>{};
  TRY(filed, of.rows().find<keyed::filed_report_row>(what.id));
  stored_report res{*std::move(head), filed.value_or(stored_report{}.filed)};
  auto add = [&](row_values& values) {
    auto x = keyed::take_row<keyed::report_part_row>(values);
    if (!what.with_evidence && x.place >= keyed::report_place::name)
      return false;
    res.parts.push_back(std::move(x));
    return true;
  };
  TRY(of.rows().scan(rows_with<keyed::report_part_row>(what.id), add));
  TRY(add_report_copies(what, of, res));
  return std::optional{std::move(res)};
}

} // namespace jindou::storage
