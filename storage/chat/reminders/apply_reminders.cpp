#include "storage/chat/reminders/apply_reminders.hpp"

#include "messages/basics/try.hpp"
#include "messages/tables/feature_rows.hpp"
#include "storage/chat/marks/apply_marks.hpp"
#include "storage/state/reads/table_reads.hpp"

namespace jindou::storage {

result<void> reminder_rules::on(const command::reminders_put& x) {
  for (const auto& row : x.rows) {
    TRY(check(row, x.ignores_versions));
    if (res_.error != errc::none)
      return {};
  }
  for (const auto& row : x.rows)
    TRY(replace(row));
  mark_rules{state_, head_, res_}.trim_if_due();
  return {};
}

result<void> reminder_rules::check(const keyed::reminder_row& x,
                                   bool any_version) {
  REFUSE_IF(keyed::check_limits(keyed::description_of<keyed::reminder_row>,
                                keyed::values_of(x)));
  TRY(old, state_.rows().find<keyed::reminder_row>(x.uid, x.channel));
  if (!any_version && x.version != (old ? old->version : 0))
    return refuse(errc::version_conflict);
  return old || x.due_ms == 0 ? result<void>{} : check_new(x);
}

result<void> reminder_rules::check_new(const keyed::reminder_row& x) {
  constexpr auto most = keyed::reminder_row::declared.rows_per_owner_max;
  TRY(erased, has_running_erasure(state_.rows(), x.uid));
  if (erased)
    return refuse(errc::not_allowed);
  std::size_t count = 0;
  TRY(state_.rows().scan(rows_with<keyed::reminder_row>(x.uid),
                         [&](row_values&) { return ++count < most; }));
  return count == most ? refuse(errc::too_large) : result<void>{};
}

result<void> reminder_rules::replace(keyed::reminder_row x) {
  auto& rows = state_.rows();
  // A command can name a row twice, so the row that `check` saw may be gone.
  TRY(old, rows.find<keyed::reminder_row>(x.uid, x.channel));
  if (old)
    rows.drop<keyed::reminder_due_row>(old->due_ms, x.uid, x.channel);
  if (x.due_ms != 0) {
    x.version = head_.index;
    rows.put(x);
    rows.put(keyed::reminder_due_row{x.due_ms, x.uid, x.channel});
  } else if (old) {
    rows.drop<keyed::reminder_row>(x.uid, x.channel);
  }
  res_.changed += old || x.due_ms != 0 ? 1 : 0;
  return {};
}

} // namespace jindou::storage
