#include "storage/snapshots/unused_reps.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"

#include <string>

namespace jindou::storage {

result<unused_reps> read_unused_reps(connection& db) {
  // A corrupt mark must never cause the deletion of a replica that is in use.
  statement rows{db, "SELECT CAST(substr(name, 8) AS INTEGER) AS n, value FROM "
                     "store_meta WHERE name > 'unused ' AND name < 'unused!' "
                     "AND n NOT IN (SELECT rep FROM replica)"};
  unused_reps res;
  TRY(rows.each([&] {
    le_reader in{rows.blob(1)};
    auto first = in.number<position>();
    auto last = in.number<position>();
    if (auto rep = rows.integer(0); rep > 0 && rep <= rep_max)
      res[static_cast<rep_t>(rep)] = {first, last};
  }));
  return res;
}

row_put unused_mark(rep_t rep, position_range rows) {
  byte_vector range;
  append_le(range, rows.first);
  append_le(range, rows.last);
  return {table::store_meta, {unused_mark_drop(rep).key[0], std::move(range)}};
}

row_drop unused_mark_drop(rep_t rep) {
  return {table::store_meta, {"unused " + std::to_string(rep)}};
}

bool is_unused_row(const unused_reps& all, position pos, byte_span record) {
  if (all.empty() || record.size() < record::former_head_bytes)
    return false;
  auto i = all.find(record::peek(record).rep);
  return i != all.end() && pos >= i->second.first && pos <= i->second.last;
}

} // namespace jindou::storage
