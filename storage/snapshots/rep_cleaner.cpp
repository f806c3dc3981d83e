#include "storage/snapshots/rep_cleaner.hpp"

#include "messages/basics/try.hpp"
#include "storage/log.hpp"
#include "storage/snapshots/replica_tables.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

namespace jindou::storage {

namespace {

// A flush may have to wait for one step, so a step touches about 1 MiB at most.
constexpr std::size_t scanned_rows_max = 2'048;
constexpr std::size_t scanned_bytes_max = 512 << 10;
constexpr std::size_t deleted_rows_max = 256;

/// Returns the first position that the scan of the log has not reached yet.
std::optional<position> scan_start(const unused_reps& all) {
  std::optional<position> res;
  for (const auto& [rep, rows] : all)
    if (rows.first <= rows.last)
      res = std::min(res.value_or(rows.first), rows.first);
  return res;
}

std::string limited_delete_sql(table from) {
  const auto& shape = schema::shape_of(from);
  const std::string first{shape.columns[0].name};
  auto key = first;
  for (std::size_t i = 1; i < shape.key_columns; ++i)
    key.append(", ").append(shape.columns[i].name);
  return "DELETE FROM " + shape.name + " WHERE (" + key + ") IN (SELECT " + key
         + " FROM " + shape.name + " WHERE " + first
         + " BETWEEN ? AND ? LIMIT ?) RETURNING 1";
}

} // namespace

result<bool> rep_cleaner::step(const std::set<rep_t>& kept) {
  TRY(all, read_unused_reps(*db_));
  std::erase_if(all, [&](const auto& x) {
    return kept.contains(x.first)
           || (stuck_.contains(x.first)
               && next_table_[x.first] == replica_tables().size());
  });
  if (all.empty())
    return false;
  auto tables_before = next_table_;
  auto done = in_transaction(all);
  if (!done && is_malformed_page(done.error()))
    done = skip_corrupt_page(all);
  else if (!done)
    next_table_ = std::move(tables_before);
  TRY(done);
  return true;
}

result<void> rep_cleaner::in_transaction(const unused_reps& all) {
  TRY(tx, transaction::begin(*db_));
  auto from = scan_start(all);
  TRY(db_->overwriting([&] {
    return from ? delete_log_rows(all, *from)
                : delete_state_rows(all.begin()->first);
  }));
  return tx.commit();
}

result<void> rep_cleaner::delete_log_rows(const unused_reps& all,
                                          position from) {
  statement scan{*db_, "SELECT pos, rec FROM log WHERE pos >= ? ORDER BY pos"};
  scan.bind(from);
  std::vector<position> found;
  position last = 0;
  for (std::size_t rows = 0, bytes = 0;
       rows < scanned_rows_max && bytes < scanned_bytes_max; ++rows) {
    TRY(more, scan.step());
    last = more ? static_cast<position>(scan.integer(0)) : INT64_MAX;
    if (!more)
      break;
    bytes += scan.blob(1).size();
    if (is_unused_row(all, last, scan.blob(1)))
      found.push_back(last);
  }
  scan.reset();
  for (auto pos : found)
    TRY(rows_.drop(row_drop_range{table::log, number(pos), number(pos)}));
  return note_scanned(all, std::max(last, from));
}

result<void> rep_cleaner::note_scanned(const unused_reps& all, position to) {
  for (const auto& [rep, rows] : all)
    if (rows.first <= std::min(to, rows.last))
      TRY(rows_.put(unused_mark(rep, {to + 1, rows.last})));
  return {};
}

result<void> rep_cleaner::delete_state_rows(rep_t rep) {
  TRY(format, db_->number("PRAGMA user_version"));
  auto tables = replica_tables();
  for (auto& i = next_table_[rep]; i < tables.size(); ++i) {
    if (schema::shape_of(tables[i].name).since > format)
      continue;
    statement rows{*db_, limited_delete_sql(tables[i].name)};
    rows.bind(tables[i].first_key(rep), tables[i].last_key(rep),
              deleted_rows_max);
    // A step changes only one table, so a corrupt page in the next table cannot
    // roll back these deletions.
    auto deleted = false;
    TRY(rows.each([&] { deleted = true; }));
    if (deleted)
      return {};
  }
  if (stuck_.contains(rep))
    return {};
  next_table_.erase(rep);
  state_change marks;
  marks.drops = {unused_mark_drop(rep),
                 {table::store_meta, {"aside " + std::to_string(rep)}},
                 {table::store_meta, {"unnoted_to " + std::to_string(rep)}}};
  return rows_.write(marks);
}

result<void> rep_cleaner::skip_corrupt_page(const unused_reps& all) {
  if (!std::exchange(damage_logged_, true))
    log().warn("[replica-rows-left] cannot delete some rows of a replaced "
               "replica because a page is corrupt. They stay in store.db.");
  if (auto from = scan_start(all))
    return note_scanned(all, *from + scanned_rows_max);
  auto rep = all.begin()->first;
  stuck_.insert(rep);
  next_table_[rep] = std::min(next_table_[rep] + 1, replica_tables().size());
  return {};
}

} // namespace jindou::storage
