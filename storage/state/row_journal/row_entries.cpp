#include "storage/state/row_journal/row_entries.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/chat/conversations/catch_up_tables.hpp"
#include "messages/chat/marks/receipt_tables.hpp"
#include "messages/log/entries/record.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/state.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <string>

namespace jindou::storage {

namespace {

/// The list is a part of store format 15. Another table needs a later level.
constexpr std::array journaled_tables{
  &keyed::description_of<conversation_row>,
  &keyed::description_of<keyed::conversation_change_row>,
  &keyed::description_of<keyed::receipt_row>,
  &keyed::description_of<keyed::receipt_change_row>};

static_assert(std::ranges::all_of(journaled_tables,
                                  [](const keyed::description* x) {
                                    return x->key_columns < x->column_count
                                           && !x->has(content::user_text)
                                           && !x->has(content::plain);
                                  }),
              "a row needs a rest, and has only numbers and names");

constexpr std::size_t run_checksum_bytes = 4;

const keyed::description* journaled_table(table id) {
  const auto found
    = std::ranges::find(journaled_tables, id, &keyed::description::id);
  return found == journaled_tables.end() ? nullptr : *found;
}

unsigned bytes_of_ordered(std::uint64_t x) {
  return (static_cast<unsigned>(std::bit_width(x)) + 7) / 8;
}

/// A negative number has all eight bytes.
unsigned tag_of_ordered(std::uint64_t x) {
  return number(x) < 0 ? 0 : bytes_of_ordered(x) + 1;
}

void append_ordered(byte_vector& to, const value& x) {
  if (const auto* integer = std::get_if<std::int64_t>(&x)) {
    const auto bits = static_cast<std::uint64_t>(*integer);
    to.push_back(static_cast<std::byte>(tag_of_ordered(bits)));
    for (auto n = bytes_of_ordered(bits); n > 0; --n)
      to.push_back(static_cast<std::byte>(bits >> (8 * (n - 1))));
    return;
  }
  for (const auto c : std::get<std::string>(x)) {
    const auto is_escaped = c == 0 || c == 1;
    if (is_escaped)
      to.push_back(std::byte{1});
    to.push_back(static_cast<std::byte>(is_escaped ? c + 1 : c));
  }
  to.push_back(std::byte{0});
}

/// Shape: `from` is not empty.
bool take_ordered_number(std::string_view& from, value& to) {
  const unsigned tag = static_cast<unsigned char>(from[0]);
  const auto size = tag == 0 ? 8 : tag - 1;
  if (size >= from.size())
    return false;
  std::uint64_t bits = 0;
  for (const auto c : from.substr(1, size))
    bits = bits << 8 | static_cast<unsigned char>(c);
  from.remove_prefix(1 + size);
  to = number(bits);
  return tag == tag_of_ordered(bits);
}

bool take_ordered_text(std::string_view& from, value& to) {
  const auto end = from.find('\0');
  if (end == std::string_view::npos)
    return false;
  // The next entry of a run then needs no allocation.
  auto* text = std::get_if<std::string>(&to);
  auto& res = text != nullptr ? *text : to.emplace<std::string>();
  res.assign(from.substr(0, end));
  from.remove_prefix(end + 1);
  for (auto at = res.find('\1'); at != std::string::npos;
       at = res.find('\1', at + 1)) {
    res.erase(at, 1);
    if (res[at] != 1 && res[at] != 2)
      return false;
    --res[at];
  }
  return true;
}

/// Reads all of `from` into the columns from `next` on, but not into `end`.
bool take_ordered_columns(const keyed::description& of, std::string_view from,
                          std::size_t& next, std::size_t end, row_values& to) {
  for (; !from.empty() && next < end; ++next)
    if (!(of.columns()[next].type == keyed::column_type::integer
            ? take_ordered_number(from, to[next])
            : take_ordered_text(from, to[next])))
      return false;
  return from.empty();
}

/// Returns null if the entry is invalid.
/// Shape: its key is not empty.
const keyed::description* try_row_entry(const row_entry& x, row_values& to) {
  const auto* of = journaled_table(static_cast<table>(x.bytes[0]));
  if (of == nullptr)
    return nullptr;
  to.resize(of->column_count);
  std::size_t n = 0;
  if (!take_ordered_columns(*of, x.key().substr(1), n, of->key_columns, to))
    return nullptr;
  if (x.is_drop()) {
    to.resize(n);
    return of;
  }
  const auto is_row
    = n == of->key_columns
      && take_ordered_columns(*of, {x.bytes + x.key_size, x.rest_size}, n,
                              of->column_count, to);
  return is_row && n == of->column_count ? of : nullptr;
}

} // namespace

bool is_journaled(table x) {
  return journaled_table(x) != nullptr;
}

void append_entry_key(byte_vector& to, table in, std::span<const value> key) {
  to.push_back(static_cast<std::byte>(in));
  for (const auto& x : key)
    append_ordered(to, x);
}

void append_row_entry(byte_vector& run, const keyed::description& of,
                      std::span<const value> columns) {
  const auto key = columns.first(std::min(columns.size(), of.key_columns));
  const auto begin = run.size();
  append_entry_key(run, of.id, key);
  const auto key_end = run.size();
  for (const auto& x : columns.subspan(key.size()))
    append_ordered(run, x);
  // The sizes are known only now, and move to the front of the entry.
  const auto end = run.size();
  append_varint(run, key_end - begin);
  append_varint(run, end - key_end);
  const auto entry = std::span{run}.subspan(begin);
  std::ranges::rotate(entry, entry.subspan(end - begin).begin());
}

void end_row_run(byte_vector& run) {
  append_le(run, record::crc32c(run));
}

result<std::vector<row_entry>> entries_of_run(byte_span run) {
  const auto body
    = run.first(run.size() - std::min(run.size(), run_checksum_bytes));
  if (body.empty()
      || load_le<std::uint32_t>(&run[body.size()]) != record::crc32c(body))
    return damaged("row journal");
  std::vector<row_entry> res;
  row_values columns;
  for (std::size_t at = 0; at < body.size();) {
    std::uint64_t key = 0;
    std::uint64_t rest = 0;
    if (!read_varint(body, at, key) || !read_varint(body, at, rest) || key == 0
        || key > body.size() - at || rest > body.size() - at - key)
      return damaged("row journal");
    // SQLite has no blob of 4 GiB.
    const row_entry x{as_text(body).data() + at,
                      static_cast<std::uint32_t>(key),
                      static_cast<std::uint32_t>(rest)};
    if (try_row_entry(x, columns) == nullptr
        || (!res.empty() && x.key() <= res.back().key()))
      return damaged("row journal");
    res.push_back(x);
    at += key + rest;
  }
  return res;
}

const keyed::description& read_row_entry(const row_entry& x, row_values& to) {
  return *try_row_entry(x, to);
}

} // namespace jindou::storage
