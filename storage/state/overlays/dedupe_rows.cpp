#include "storage/state/overlays/dedupe_rows.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

/// The maximum number of rows that one state checkpoint deletes from the table
/// `dedupe`, which stores the hashes for duplicate detection.
constexpr std::size_t dedupe_drops_max = 64;

/// Keeps the table `dedupe` from filling with tiny rows. If its last row has
/// fewer records than this (half a page), the next state checkpoint adds the
/// new records to that row. Otherwise a node that writes a state checkpoint for
/// each message, once a second, would create 259,200 rows of one record in
/// three days.
constexpr std::size_t dedupe_row_short = 256;

} // namespace

result<void> dedupe_rows::load(state_tables& tables, const cut_row& mark) {
  ring_.restart(mark.dd_first);
  sealed_ = mark.dd_next;
  TRY(tables.each_dedupe(
    rep_, [&](auto first, auto bytes) { return take(first, bytes, mark); }));
  if (ring_.next() != mark.dd_next)
    return damaged("duplicate records are missing");
  return {};
}

result<void> dedupe_rows::take(std::uint64_t first, byte_span bytes,
                               const cut_row& mark) {
  auto row = decode_dedupe(bytes);
  if (!row)
    return damaged("duplicate records");
  rows_.push_back(first);
  for (std::size_t i = 0; i < row->records.size(); ++i) {
    auto ordinal = first + i;
    if (ordinal < mark.dd_first)
      continue;
    if (ordinal != ring_.next())
      return damaged("duplicate records do not follow each other");
    ring_.add(row->records[i], row->cover);
  }
  return {};
}

void dedupe_rows::seal(state_change& to) {
  auto from = begin_row();
  std::vector<dedupe_record> row;
  while (from < ring_.next()) {
    auto cover = ring_.cover_at(from);
    row.clear();
    for (auto i = from; i < ring_.next() && ring_.cover_at(i) == cover
                        && row.size() < dedupe_records_per_row;
         ++i)
      row.push_back(ring_.at(i));
    to.puts.push_back(
      {table::dedupe, {serial_key(rep_, from), encode_dedupe(row, cover)}});
    rows_.push_back(from);
    from += row.size();
  }
  sealed_ = ring_.next();
  drop_old(to);
}

/// Decides where a state checkpoint starts to write the ring buffer of recent
/// message hashes, and returns the serial number of that record. Writing starts
/// at the first unsaved record, or at the start of the last table row if that
/// row is short and can be extended. A row can be extended only if the ring
/// buffer still has all its records, and their hashes cover the same message
/// fields as the new hashes.
std::uint64_t dedupe_rows::begin_row() {
  auto next = std::max(sealed_, ring_.first());
  if (next == ring_.next() || rows_.empty())
    return next;
  auto last = rows_.back();
  if (last < ring_.first() || ring_.cover_at(last) != ring_.cover_at(next)
      || sealed_ - last >= dedupe_row_short)
    return next;
  rows_.pop_back();
  return last;
}

void dedupe_rows::drop_old(state_change& to) {
  row_drop_range gone{table::dedupe, 0, 0};
  for (std::size_t i = 0;
       i < dedupe_drops_max && rows_.size() >= 2 && rows_[1] <= ring_.first();
       ++i) {
    auto key = serial_key(rep_, rows_.front());
    if (gone.first == 0)
      gone.first = key;
    gone.last = key;
    rows_.pop_front();
  }
  if (gone.first != 0)
    to.ranges.push_back(gone);
}

} // namespace jindou::storage
