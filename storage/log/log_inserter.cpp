#include "storage/log/log_inserter.hpp"

#include "messages/log/entries/record.hpp"
#include "storage/schema/log_tables.hpp"
#include "storage/schema/page_size.hpp"

#include <algorithm>
#include <string>

namespace jindou::storage {

namespace {

constexpr std::size_t rows_per_insert = 32;

/// Large rows gain nothing, and their copies would take memory.
constexpr std::size_t waiting_log_bytes_max = 128 << 10;

/// With OR FAIL, SQLite keeps no copies of pages to undo this statement alone.
/// Every error ends the transaction.
std::string log_insert_sql(const std::string& into, std::size_t rows) {
  auto res = "INSERT OR FAIL INTO " + into + "(pos, rec) VALUES(?, ?)";
  for (; rows > 1; --rows)
    res += ",(?, ?)";
  return res;
}

} // namespace

log_inserter::log_inserter(connection& db)
    : one_(db, log_insert_sql(schema::log_row_table(db), 1)),
      many_(db, log_insert_sql(schema::log_row_table(db), rows_per_insert)),
      split_(db, log_insert_sql("log", 1)),
      splits_(db.page_bytes() == small_page_bytes) {
  // nop
}

result<void> log_inserter::add(position pos, byte_span record, rep_t rep) {
  rows_.push_back({pos, bytes_.size(), record.size()});
  bytes_.insert(bytes_.end(), record.begin(), record.end());
  record::stamp_rep(std::span{bytes_}.last(record.size()), rep);
  const auto is_full
    = rows_.size() == rows_per_insert || bytes_.size() >= waiting_log_bytes_max;
  return is_full ? finish() : result<void>{};
}

result<void> log_inserter::finish() {
  result<void> done;
  if (rows_.size() == rows_per_insert
      && std::ranges::none_of(rows_,
                              [this](const row& x) { return is_split(x); }))
    done = insert(many_, rows_);
  else
    for (std::size_t i = 0; done && i < rows_.size(); ++i)
      done = insert(is_split(rows_[i]) ? split_ : one_, {&rows_[i], 1});
  clear();
  return done;
}

void log_inserter::clear() {
  rows_.clear();
  bytes_.clear();
}

bool log_inserter::is_split(const row& x) const {
  return splits_ && schema::is_split_by_log_view(x.size);
}

result<void> log_inserter::insert(statement& with, std::span<const row> rows) {
  int parameter = 0;
  for (const auto& x : rows) {
    with.bind_one(++parameter, x.pos);
    with.bind_one(++parameter, byte_span{bytes_}.subspan(x.begin, x.size));
  }
  return with.run();
}

} // namespace jindou::storage
