#include "storage/snapshots/incoming_snapshot.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/basics/try.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/state.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::storage {

namespace {

/// Reads the column that starts at offset `at` of `row`, and advances `at`.
/// Returns its number or length, and its bytes if it is not an integer.
std::optional<std::pair<std::uint64_t, byte_span>>
read_field(const schema::typed_column& column, byte_span row, std::size_t& at) {
  std::uint64_t x = 0;
  if (!read_varint(row, at, x))
    return std::nullopt;
  auto size = column.type == "INTEGER" ? 0 : x;
  if (size > row.size() - at)
    return std::nullopt;
  at += size;
  return std::pair{x, row.subspan(at - size, size)};
}

} // namespace

result<void> incoming_snapshot::add(const chunk_header& header,
                                    byte_span body) {
  if (complete_ || header.of != identity || header.cursor != cursor_)
    return damaged("a chunk does not follow the previous one");
  pending_.insert(pending_.end(), body.begin(), body.end());
  std::span<std::byte> left = pending_;
  while (left.size() >= item_header_bytes) {
    auto size = item_header_bytes + load_le<std::uint32_t>(left.data() + 1);
    if (size > item_bytes_max)
      return damaged("a row is too large");
    if (size > left.size())
      break;
    TRY(add_item(static_cast<table>(left[0]), left.first(size)));
    left = left.subspan(size);
  }
  pending_.erase(pending_.begin(), pending_.end() - std::ssize(left));
  cursor_ = header.next;
  complete_ = header.next == 0;
  if (complete_ && (!pending_.empty() || state_crc_ != identity.state_crc))
    return damaged("the snapshot is incomplete");
  return {};
}

result<void> incoming_snapshot::add_item(table into,
                                         std::span<std::byte> item) {
  if (into == table::log)
    return add_record(item.subspan(item_header_bytes));
  auto all = replica_tables();
  auto found = std::ranges::find(all, into, &replica_table::name);
  auto row = item.subspan(item_header_bytes);
  // The positions in a row of `erasure` could name rows of other replicas.
  if (found == all.end() || (into == table::erasure && !row.empty()))
    return damaged("a row is not part of a replica");
  state_crc_ = record::crc32c(item, state_crc_);
  if (into != table::erasure)
    return add_row(*found, row);
  has_orphans_ = true;
  return {};
}

result<void> incoming_snapshot::add_record(std::span<std::byte> bytes) {
  auto head = record::read(bytes);
  if (!head || head->group != identity.group || head->index <= last_index_
      || head->index > identity.index)
    return damaged("a log record is invalid");
  last_index_ = head->index;
  record::stamp_rep(bytes, rep);
  return insert_into(table::log)
    .bind(position_of(head->index), byte_span{bytes})
    .run();
}

result<void> incoming_snapshot::add_row(const replica_table& into,
                                        byte_span bytes) {
  auto& insert = insert_into(into.name);
  result<byte_vector> converted = byte_vector{};
  std::size_t at = 0;
  int i = 0;
  for (const auto& column : schema::shape_of(into.name).columns) {
    auto field = read_field(column, bytes, at);
    if (!field || (i == 0 && field->first >> into.shift != 0))
      return damaged("a column is invalid");
    auto [x, content] = *field;
    if (i == 0) {
      insert.bind_one(1, into.first_key(rep) | number(x));
    } else if (column.name == "rep") {
      insert.bind_one(i + 1, std::uint64_t{rep});
    } else if (column.type == "INTEGER") {
      insert.bind_one(i + 1, x);
    } else if (column.type == "TEXT") {
      insert.bind_one(i + 1, as_text(content));
    } else if (i != into.converted) {
      insert.bind_one(i + 1, content);
    } else if (converted = with_positions(into.name, content); converted) {
      insert.bind_one(i + 1, byte_span{*converted});
    } else {
      return converted.error();
    }
    ++i;
  }
  return at == bytes.size() ? insert.run() : damaged("a row is too long");
}

result<byte_vector> incoming_snapshot::with_positions(table in,
                                                      byte_span blob) const {
  raft::log_index highest = 0;
  auto res = convert_blob(in, blob, [this, &highest](raft::log_index x) {
    highest = std::max(highest, x);
    return position_of(x);
  });
  if (highest > identity.index)
    return damaged("a row names an entry after the snapshot");
  return res;
}

statement& incoming_snapshot::insert_into(table x) {
  auto& res = inserts_[static_cast<std::size_t>(x)];
  if (!res)
    res.emplace(*db_, schema::insert_sql(x));
  return *res;
}

} // namespace jindou::storage
