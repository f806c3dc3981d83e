#include "storage/chat/reminders/reminder_reads.hpp"

#include "messages/basics/try.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/table_reads.hpp"

namespace jindou::storage {

result<due_reminders> view_of(const fetch_due_reminders& what, state& of) {
  due_reminders res{.applied = of.mark().applied};
  const auto add = [&](row_values& x) {
    res.rows.push_back(keyed::take_row<keyed::reminder_due_row>(x));
    return res.rows.back().due_ms <= what.until_ms
           && res.rows.size() < fetch_due_reminders::rows_max;
  };
  TRY(of.rows().scan(rows_with<keyed::reminder_due_row>(), add));
  return res;
}

result<std::vector<keyed::reminder_row>>
view_of(const fetch_reminder_page& what, state& of) {
  return of.rows().list(
    rows_with<keyed::reminder_row>().after(what.after_uid, what.after_channel),
    fetch_reminder_page::rows_max);
}

} // namespace jindou::storage
