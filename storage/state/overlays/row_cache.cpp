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
    : pairs_(1 + (bytes_max / (2 * (entry_bytes_max + sizeof(byte_vector))))) {
  // nop
}

std::span<byte_vector> row_cache::places_of(table_number in, key_values key) {
  key_.clear();
  append_varint(key_, in);
  for (const auto& x : key)
    append_cached(key_, x);
  entries_.resize(2 * pairs_);
  const auto pair = std::hash<std::string_view>{}(as_text(key_)) % pairs_;
  return std::span{entries_}.subspan(2 * pair, 2);
}

byte_vector* row_cache::entry_of(table_number in, key_values key) {
  for (auto& x : places_of(in, key))
    if (as_text(x).starts_with(as_text(key_)))
      return &x;
  return nullptr;
}

void row_cache::write(byte_vector& entry, key_values key,
                      const keyed::row_values* row) {
  key_.push_back(static_cast<std::byte>(row != nullptr));
  for (auto i = key.size(); row != nullptr && i < row->size(); ++i)
    append_cached(key_, (*row)[i]);
  if (key_.size() <= entry_bytes_max)
    entry = key_;
  else
    entry.clear();
}

bool row_cache::find(table_number in, key_values key, known_row& to) {
  const auto* entry = entry_of(in, key);
  if (entry == nullptr)
    return false;
  auto at = key_.size();
  to.reset();
  if ((*entry)[at++] == std::byte{0})
    return true;
  auto& row = to.emplace();
  row.reserve(key.size() + ((entry->size() - at) / 2));
  row.assign(key.begin(), key.end());
  while (at < entry->size())
    row.push_back(read_cached(*entry, at));
  return true;
}

void row_cache::add(table_number in, key_values key,
                    const keyed::row_values* row) {
  if (auto* entry = entry_of(in, key))
    return write(*entry, key, row);
  const auto places = places_of(in, key);
  places[0].swap(places[1]);
  write(places[0], key, row);
}

void row_cache::update(table_number in, key_values key,
                       const keyed::row_values* row) {
  if (auto* entry = entry_of(in, key))
    write(*entry, key, row);
}

} // namespace jindou::storage
