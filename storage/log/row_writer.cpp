#include "storage/log/row_writer.hpp"

#include "messages/basics/assert.hpp"
#include "storage/schema/log_tables.hpp"
#include "storage/state/row_journal/row_entries.hpp"

#include <algorithm>
#include <vector>

namespace jindou::storage {

result<void> row_writer::set_aside(rep_t rep, const std::string& why) {
  if (auto done = mark(rep, replica_state::quarantined); !done)
    return done;
  return put({table::store_meta, {"aside " + std::to_string(rep), why}});
}

result<void> row_writer::take_back(rep_t rep) {
  return mark(rep, replica_state::active);
}

result<void> row_writer::mark(rep_t rep, replica_state state) {
  statement update{*db_, "UPDATE replica SET state = ? WHERE rep = ?"};
  return update.bind(static_cast<int>(state), rep).run();
}

result<void> row_writer::put(const row_put& row) {
  JINDOU_ASSERT(row.columns.size()
                == schema::shape_of(row.into).columns.size());
  auto& place = puts_[static_cast<std::size_t>(row.into)];
  auto& insert = prepared(place, [&] { return schema::insert_sql(row.into); });
  for (std::size_t i = 0; i < row.columns.size(); ++i)
    insert.bind_one(static_cast<int>(i) + 1, row.columns[i]);
  // The insertion can move other rows of the journal, which name users.
  if (row.into == table::row_journal)
    return db_->overwriting([&] { return insert.run(); });
  return insert.run();
}

result<void> row_writer::drop(const row_drop& rows) {
  auto n = rows.key.size();
  JINDOU_ASSERT(n > 0 && n <= schema::shape_of(rows.from).key_columns);
  auto& remove = prepared(drops_[{rows.from, n}],
                          [&] { return schema::drop_sql(*db_, rows.from, n); });
  for (std::size_t i = 0; i < n; ++i)
    remove.bind_one(static_cast<int>(i) + 1, rows.key[i]);
  return remove.run();
}

result<void> row_writer::drop(const row_drop_range& rows) {
  auto& place = ranges_[static_cast<std::size_t>(rows.from)];
  auto& remove
    = prepared(place, [&] { return schema::drop_range_sql(*db_, rows.from); });
  return remove.bind(rows.first, rows.last).run();
}

/// SQLite merges pages only if they are less than a third full, and the log
/// never adds a row to an old page. A larger row fills its pages well enough.
/// A split record stays too, so that `log_part` is not written again.
result<void> row_writer::pack(const row_drop_range& rows) {
  auto& select = prepared(small_rows_, [this] {
    return "SELECT pos, rec FROM " + schema::log_row_table(*db_)
           + " WHERE pos BETWEEN ? AND ? AND length(rec) <= 2048 AND rec < "
             "x'ff'";
  });
  std::vector<row_put> kept;
  auto done = select.bind(rows.first, rows.last).each([&] {
    kept.push_back({table::log, {select.integer(0), select.bytes(1)}});
  });
  for (const auto& x : kept)
    done = done ? drop(row_drop{table::log, {x.columns.front()}}) : done;
  for (const auto& x : kept)
    done = done ? put(x) : done;
  return done;
}

result<void> row_writer::write_rows(const state_change& change) {
  for (auto& x : change.drops)
    if (auto done = drop(x); !done)
      return done;
  for (auto& x : change.ranges)
    if (auto done = drop(x); !done)
      return done;
  for (auto& x : change.puts)
    if (auto done = put(x); !done)
      return done;
  for (const auto& x : change.packed)
    if (auto done = pack(x); !done)
      return done;
  return {};
}

result<void> row_writer::write(const state_change& change) {
  // A replaced row can hold a payload or a token. It must be overwritten now,
  // because a later removal finds only the newest version.
  auto has_payload = [](const row_put& x) {
    const auto* keyed = schema::shape_of(x.into).keyed;
    return x.into == table::log
           || (keyed != nullptr && keyed->has(content::user_text));
  };
  // These rows may be those of a user who is being erased.
  auto names_user = [](const row_drop& x) {
    const auto* keyed = schema::shape_of(x.from).keyed;
    // Emptying a member list is left out, because a list can be very long.
    if (x.from == table::member)
      return x.key.size() == keyed->key_columns;
    return x.from == table::sender
           || (keyed != nullptr
               && (keyed->has(content::uid)
                   || keyed->has(content::channel_id)));
  };
  // Any compaction of the row journal can move or delete the rows of a user who
  // is erased later.
  auto compacts_row = [&change](const row_put& x) {
    return change.what == state_change::kind::fold && is_journaled(x.into);
  };
  if (!change.erases && std::ranges::none_of(change.puts, compacts_row)
      && std::ranges::none_of(change.puts, has_payload)
      && std::ranges::none_of(change.drops, names_user))
    return write_rows(change);
  return db_->overwriting([&] { return write_rows(change); });
}

} // namespace jindou::storage
