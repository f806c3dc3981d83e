#include "storage/state/overlays/row_cache.hpp"

#include "storage/varint.hpp"

#include <algorithm>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::storage {

namespace {

using keyed::value;

/// An entry can be in one of this many places. With at most half of all places
/// in use, fewer than one entry in a hundred finds them full.
constexpr std::size_t places_per_hash = 8;

/// What the allocator adds to a block, on average.
constexpr std::size_t cached_block_overhead = 16;

/// Writes the type, and then a number, or a size and the bytes.
void append_cached(byte_vector& to, const value& x) {
  to.push_back(static_cast<std::byte>(x.index()));
  if (const auto* number = std::get_if<std::int64_t>(&x))
    return append_varint(to, static_cast<std::uint64_t>(*number));
  const auto* text = std::get_if<std::string>(&x);
  const auto bytes
    = text != nullptr ? as_bytes(*text) : byte_span{std::get<byte_vector>(x)};
  append_varint(to, bytes.size());
  to.insert(to.end(), bytes.begin(), bytes.end());
}

value read_cached(byte_span from, std::size_t& at) {
  const auto type = static_cast<std::size_t>(from[at++]);
  std::uint64_t number = 0;
  read_varint(from, at, number);
  if (type == 0)
    return static_cast<std::int64_t>(number);
  const auto bytes = from.subspan(std::exchange(at, at + number), number);
  return type == 1 ? value{std::string{as_text(bytes)}}
                   : value{byte_vector{bytes.begin(), bytes.end()}};
}

} // namespace

row_cache::row_cache(std::size_t bytes_max)
    : bytes_max_(bytes_max), entries_(places_per_hash) {
  // nop
}

std::size_t row_cache::bytes_of(const row_values& row,
                                std::size_t prefix_size) {
  std::size_t res = 1;
  for (const auto& x : std::span{row}.subspan(prefix_size)) {
    res += 4; // the type, and a typical number or size
    if (const auto* text = std::get_if<std::string>(&x))
      res += text->size();
    else if (const auto* blob = std::get_if<byte_vector>(&x))
      res += blob->size();
  }
  return res;
}

std::span<row_cache::entry> row_cache::places_of(std::uint32_t hash) {
  const auto first = (hash * places_per_hash) & (entries_.size() - 1);
  return std::span{entries_}.subspan(first, places_per_hash);
}

row_cache::entry* row_cache::entry_of(table_number in, key_values prefix) {
  key_.clear();
  append_varint(key_, in);
  append_varint(key_, prefix.size());
  for (const auto& x : prefix)
    append_cached(key_, x);
  const auto key = as_text(key_);
  hash_ = static_cast<std::uint32_t>(std::hash<std::string_view>{}(key));
  for (auto& x : places_of(hash_))
    if (x.hash == hash_
        && as_text(byte_span{x.bytes.get(), x.size}).starts_with(key))
      return &x;
  return nullptr;
}

row_cache::entry& row_cache::place_for(std::uint32_t hash) {
  const auto places = places_of(hash);
  const auto free = std::ranges::find(places, 0U, &entry::size);
  return free != places.end() ? *free : places[victim_++ % places.size()];
}

void row_cache::clear(entry& x) {
  if (x.size == 0)
    return;
  heap_bytes_ -= x.size + cached_block_overhead;
  --used_;
  x = {};
}

void row_cache::grow() {
  auto old = std::exchange(entries_, std::vector<entry>(2 * entries_.size()));
  for (auto& x : old)
    if (x.size != 0)
      place_for(x.hash) = std::move(x);
}

/// Shape: `key_` and `hash_` are those of `prefix`.
void row_cache::write(entry& to, key_values prefix, row_list rows) {
  std::size_t size = 0;
  for (const auto& row : rows)
    size += bytes_of(row, prefix.size());
  const auto too_large = size > rows_bytes_max;
  key_.push_back(static_cast<std::byte>(too_large));
  for (const auto& row : too_large ? row_list{} : rows) {
    append_varint(key_, row.size());
    for (const auto& x : std::span{row}.subspan(prefix.size()))
      append_cached(key_, x);
  }
  if (to.size != key_.size()) {
    clear(to);
    to.size = static_cast<std::uint32_t>(key_.size());
    // NOLINTNEXTLINE(modernize-avoid-c-arrays): as in `entry`
    to.bytes = std::make_unique_for_overwrite<std::byte[]>(to.size);
    heap_bytes_ += to.size + cached_block_overhead;
    ++used_;
  }
  to.hash = hash_;
  std::ranges::copy(key_, to.bytes.get());
  while (used_ != 0 && bytes() > bytes_max_)
    clear(entries_[victim_++ & (entries_.size() - 1)]);
}

row_cache::outcome row_cache::find(table_number in, key_values prefix,
                                   const row_visitor& visit) {
  const auto* found = entry_of(in, prefix);
  if (found == nullptr)
    return outcome::unknown;
  const byte_span from{found->bytes.get(), found->size};
  auto at = key_.size();
  if (from[at++] != std::byte{0})
    return outcome::too_large;
  row_values row;
  for (auto wanted = true; wanted && at < from.size(); wanted = visit(row)) {
    std::uint64_t columns = 0;
    read_varint(from, at, columns);
    row.reserve(columns);
    row.assign(prefix.begin(), prefix.end());
    while (row.size() < columns)
      row.push_back(read_cached(from, at));
  }
  return outcome::visited;
}

void row_cache::add(table_number in, key_values prefix, row_list rows) {
  // A typical entry has three times the size of its place.
  if (2 * used_ >= entries_.size()
      && 2 * entries_.size() * sizeof(entry) <= bytes_max_ / 4)
    grow();
  auto* known = entry_of(in, prefix);
  write(known != nullptr ? *known : place_for(hash_), prefix, rows);
}

void row_cache::update(table_number in, key_values prefix, row_list rows) {
  if (auto* known = entry_of(in, prefix))
    write(*known, prefix, rows);
}

void row_cache::forget(table_number in, key_values prefix) {
  auto* known = entry_of(in, prefix);
  if (known != nullptr && known->bytes[key_.size()] == std::byte{0})
    clear(*known);
}

} // namespace jindou::storage
