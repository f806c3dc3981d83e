#include "storage/snapshots/outgoing_snapshot.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/schema/schema.hpp"
#include "storage/state/formats/erasure_row.hpp"
#include "storage/state/state_tables.hpp"
#include "storage/varint.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

constexpr std::size_t chunk_body_bytes_max = 8 << 20;

/// Keeps the read transaction of a chunk short even if most rows are gone.
constexpr raft::log_index chunk_entries_max = 1 << 14;

/// The assumed size of a log record before any has been read.
constexpr std::uint64_t typical_record_bytes = 256;

void append_item_header(byte_vector& out, table of, std::size_t bytes) {
  append_le(out, static_cast<std::uint8_t>(of));
  append_le(out, static_cast<std::uint32_t>(bytes));
}

void append_sized(byte_vector& out, byte_span bytes) {
  append_varint(out, bytes.size());
  out.insert(out.end(), bytes.begin(), bytes.end());
}

} // namespace

outgoing_snapshot::outgoing_snapshot(connection& db, group_id group,
                                     const cut_row& checkpoint,
                                     const std::string& spool_dir)
    : db_(&db),
      record_(db, "SELECT rec FROM log WHERE pos = ?"),
      active_(db, "SELECT 1 FROM replica WHERE rep = ? AND state = 1"),
      identity_{group, checkpoint.applied},
      rep_(checkpoint.rep),
      term_(checkpoint.applied_term),
      keep_from_(checkpoint.keep_from),
      positions_(db, checkpoint),
      state_(spool_dir) {
  // nop
}

// -- the state ----------------------------------------------------------------

result<void> outgoing_snapshot::copy_state() {
  TRY(positions_.load());
  TRY(unnoted_to, state_tables{*db_}.unnoted_to(rep_));
  identity_.unnoted_to = index_at(unnoted_to);
  TRY(format, db_->number("PRAGMA user_version"));
  for (const auto& x : replica_tables())
    if (schema::shape_of(x.name).since <= format)
      TRY(copy_table(x));
  positions_.shrink();
  item_ = byte_vector{};
  return lookups_;
}

position outgoing_snapshot::index_at(position pos) {
  auto found = positions_.index_at(pos);
  if (!found && lookups_)
    lookups_ = found.error();
  return found ? *found : 0;
}

result<void> outgoing_snapshot::copy_table(const replica_table& from) {
  const auto& shape = schema::shape_of(from.name);
  statement rows{*db_, "SELECT " + schema::column_names(from.name) + " FROM "
                         + shape.name + " WHERE "
                         + std::string{shape.columns[0].name}
                         + " BETWEEN ? AND ?"};
  rows.bind(from.first_key(rep_), from.last_key(rep_));
  if (from.name == table::erasure)
    return rows.each([&] { return note_erased(rows.blob(1)); });
  return rows.each([&] { return copy_row(from, rows); });
}

result<void> outgoing_snapshot::copy_row(const replica_table& from,
                                         const statement& row) {
  item_.clear();
  append_item_header(item_, from.name, 0);
  int i = 0;
  for (const auto& column : schema::shape_of(from.name).columns) {
    if (column.type == "INTEGER") {
      auto owner = i == 0 ? from.first_key(rep_) : 0;
      append_varint(item_, static_cast<std::uint64_t>(row.integer(i) ^ owner));
    } else if (i != from.converted) {
      append_sized(item_, row.blob(i));
    } else if (auto blob
               = convert_blob(from.name, row.blob(i),
                              [this](position x) { return index_at(x); })) {
      append_sized(item_, *blob);
    } else {
      // A replica can work without a position block, and so can its copy.
      return from.name == table::ix ? result<void>{} : blob.error();
    }
    ++i;
  }
  store_le(item_.data() + 1,
           static_cast<std::uint32_t>(item_.size() - item_header_bytes));
  identity_.state_crc = record::crc32c(item_, identity_.state_crc);
  return state_.append(item_);
}

/// Like the eraser, this skips a corrupt list and keeps the entries that
/// replication may still need.
result<void> outgoing_snapshot::note_erased(byte_span list) {
  auto all = decode_erasure(list);
  if (!all)
    return {};
  erased_.resize(keep_from_ + 1);
  for (auto pos : *all)
    if (auto index = index_at(pos); index <= keep_from_)
      erased_[index] = true;
  if (all->front() != lost_position)
    return {};
  item_.clear();
  append_item_header(item_, table::erasure, 0);
  identity_.state_crc = record::crc32c(item_, identity_.state_crc);
  return state_.append(item_);
}

// -- chunks -------------------------------------------------------------------

result<snapshot_chunk> outgoing_snapshot::read(std::uint64_t cursor,
                                               std::size_t bytes) {
  auto log_start = state_.size();
  auto end = log_start + identity_.index;
  if (cursor >= end)
    return error{fault::not_found, 0, 0, "the cursor is out of range"};
  bytes = std::clamp<std::size_t>(bytes, 1, chunk_body_bytes_max);
  auto of_state = std::min(bytes, log_start - std::min(cursor, log_start));
  byte_vector out(chunk_header_bytes + of_state);
  TRY(state_.read(cursor, std::span{out}.subspan(chunk_header_bytes)));
  auto next = cursor + of_state;
  auto left = identity_.index * typical_record_bytes;
  if (of_state == bytes) {
    left += log_start - next;
  } else {
    auto before = next - log_start;
    TRY(sent, read_log(before, bytes - of_state, out));
    next = log_start + sent;
    left = (end - next) * ((out.size() - of_state) / (sent - before));
  }
  next = next == end ? 0 : next;
  seal_chunk(out, {identity_, cursor, next});
  return snapshot_chunk{identity_.index, term_, next, left,
                        shared_bytes{std::move(out)}};
}

/// Appends about `bytes` bytes of the entries after the index `sent`. Returns
/// the last index that it has handled, which is above `sent`.
result<raft::log_index> outgoing_snapshot::read_log(raft::log_index sent,
                                                    std::size_t bytes,
                                                    byte_vector& out) {
  const auto held = transaction::begin(*db_, transaction::kind::read);
  TRY(held);
  // The rows of a replaced replica are being deleted.
  auto active = active_.bind(rep_).step();
  active_.reset();
  TRY(active);
  if (!*active)
    return error{fault::gone, 0, 0, "the replica is no longer in use"};
  auto size = out.size() + bytes;
  auto last = std::min(identity_.index, sent + chunk_entries_max);
  out.reserve(size + (bytes / 16));
  while (sent < last && out.size() < size)
    TRY(read_entry(++sent, out));
  return sent;
}

/// Leaves out an entry whose row is gone or corrupt. The receiver then lacks
/// only that entry.
result<void> outgoing_snapshot::read_entry(raft::log_index index,
                                           byte_vector& out) {
  if (index < erased_.size() && erased_[index])
    return {};
  TRY(pos, positions_.position_of(index));
  auto there = record_.bind(pos).step();
  if (!there)
    return is_malformed_page(there.error()) ? result<void>{} : there.error();
  auto bytes = *there ? record_.blob(0) : byte_span{};
  if (auto head = record::read(bytes);
      head && head->group == identity_.group && head->index == index) {
    append_item_header(out, table::log, bytes.size());
    out.insert(out.end(), bytes.begin(), bytes.end());
  }
  record_.reset();
  return {};
}

} // namespace jindou::storage
