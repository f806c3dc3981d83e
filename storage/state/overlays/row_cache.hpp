#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/tables/rows.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <vector>

namespace jindou::storage {

/// Keeps rows that are looked up again and again, or that they do not exist.
/// SQLite cannot do that for the applier, because it drops its page cache after
/// each commit of the log writer. A new row can push an old one out. Pure.
class row_cache {
public:
  /// Names one table of one replica. A new number forgets all its rows.
  using table_number = std::uint64_t;

  using key_values = std::span<const keyed::value>;

  /// No value says that the row does not exist.
  using known_row = std::optional<keyed::row_values>;

  /// It takes its memory only as rows are added.
  explicit row_cache(std::size_t bytes_max);

  table_number new_table() {
    return ++last_table_;
  }

  /// Returns false if the cache does not know the key.
  bool find(table_number in, key_values key, known_row& to);

  /// `row` is null if it does not exist, and otherwise begins with `key`.
  void add(table_number in, key_values key, const keyed::row_values* row);

  /// Like `add`, but only if the cache knows the key.
  void update(table_number in, key_values key, const keyed::row_values* row);

private:
  /// A larger entry is not kept.
  static constexpr std::size_t entry_bytes_max = 224;

  /// Encodes the key into `key_`, and returns the two places for its entry.
  std::span<byte_vector> places_of(table_number in, key_values key);
  byte_vector* entry_of(table_number in, key_values key);
  void write(byte_vector& entry, key_values key, const keyed::row_values* row);

  std::size_t pairs_;
  /// The newer entry of a pair comes first. Each has the key, a byte that says
  /// whether the row exists, and the other columns.
  std::vector<byte_vector> entries_;
  byte_vector key_;
  table_number last_table_ = 0;
};

} // namespace jindou::storage
