#include "storage/chat/files/file_reads.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/files/upload_row.hpp"
#include "messages/chat/presence/last_seen_row.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

result<void> add_chats(std::vector<file_hold>& to, state& of) {
  for (auto& x : to) {
    if (x.chan_no == 0)
      continue;
    TRY(found, of.channels().find(x.chan_no));
    if (found != nullptr)
      x.chat = found->row.key;
  }
  return {};
}

template <class Row>
result<std::vector<std::string>> uids_after(const std::string& after,
                                            state& of) {
  std::vector<std::string> res;
  if (of.mark().feature_level < Row::declared.level)
    return res;
  std::size_t rows = 0;
  Row first;
  first.uid = after + '\0';
  auto range = rows_with<Row>();
  range.start = keyed::values_of(first);
  range.start.resize(Row::declared.key_columns);
  TRY(of.rows().scan(range, [&](row_values& values) {
    auto uid = keyed::take_row<Row>(values).uid;
    if (res.empty() || res.back() != uid)
      res.push_back(std::move(uid));
    return ++rows < fetch_uids::rows_max;
  }));
  return res;
}

} // namespace

result<std::vector<file_hold>> view_of(const fetch_holds& what, state& of) {
  using keyed::file_hold_row;
  const auto limit = std::clamp<std::size_t>(what.limit, 1, fetched_holds_max);
  const auto& from = what.from;
  std::vector<file_hold> res;
  TRY(of.rows().scan(
    rows_with<file_hold_row>().from(from.key, from.holder.kind, from.holder.id),
    [&](row_values& values) {
      auto x = keyed::take_row<file_hold_row>(values);
      if (!x.id.key.starts_with(what.prefix))
        return false;
      res.push_back({std::move(x), what.group});
      return res.size() < limit;
    }));
  if (what.with_chats)
    TRY(add_chats(res, of));
  return res;
}

result<std::vector<file_hold>> view_of(const fetch_due_holds& what, state& of) {
  using keyed::file_due_row;
  const auto limit = std::clamp<std::size_t>(what.limit, 1, fetched_holds_max);
  std::vector<keyed::hold_id> ids;
  TRY(of.rows().scan(rows_with<file_due_row>(what.phase)
                       .from(what.since, what.from.key, what.from.holder.kind,
                             what.from.holder.id),
                     [&](row_values& values) {
                       auto x = keyed::take_row<file_due_row>(values);
                       if (x.waits_from > what.until)
                         return false;
                       ids.push_back(std::move(x.id));
                       return ids.size() < limit;
                     }));
  std::vector<file_hold> res;
  for (const auto& id : ids) {
    TRY(found, of.rows().find<keyed::file_hold_row>(id.key, id.holder.kind,
                                                    id.holder.id));
    if (found)
      res.push_back({*std::move(found), what.group});
  }
  return res;
}

result<std::vector<keyed::file_totals_row>> view_of(const fetch_file_totals&,
                                                    state& of) {
  return of.rows().list(rows_with<keyed::file_totals_row>());
}

result<std::vector<std::string>> view_of(const fetch_uids& what, state& of) {
  switch (what.table) {
  case uid_table::upload:
    return uids_after<keyed::upload_row>(what.after, of);
  case uid_table::user:
    return uids_after<user_row>(what.after, of);
  case uid_table::last_seen:
    return uids_after<keyed::last_seen_row>(what.after, of);
  case uid_table::conversation:
    break;
  }
  return uids_after<conversation_row>(what.after, of);
}

} // namespace jindou::storage
