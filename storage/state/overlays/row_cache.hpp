#pragma once

#include "messages/basics/bytes.hpp"
#include "storage/state/keyed_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

namespace jindou::storage {

/// Keeps all rows that begin with a key or with a prefix of one, or that there
/// are none. SQLite cannot do that for the applier, because it drops its page
/// cache after each commit of the log writer. A new entry can push any old one
/// out. Pure.
class row_cache {
public:
  /// Names one table of one replica. A new number forgets all its rows.
  using table_number = std::uint64_t;

  using key_values = std::span<const keyed::value>;
  using row_list = std::span<const row_values>;

  enum class outcome : std::uint8_t { unknown, too_large, visited };

  /// Larger rows of one prefix are not kept. This is enough for the push
  /// registrations of a user, or for a list of about 50 chats.
  static constexpr std::size_t rows_bytes_max = 2'048;

  /// It takes its memory only as rows are added.
  explicit row_cache(std::size_t bytes_max);

  table_number new_table() {
    return ++last_table_;
  }

  /// Visits the rows of a prefix in order, if the cache has them.
  /// Shape: `visit` does not use the cache.
  outcome find(table_number in, key_values prefix, const row_visitor& visit);

  /// Keeps all rows of a prefix, or that they are too large.
  /// Shape: they are in order, and begin with `prefix`.
  void add(table_number in, key_values prefix, row_list rows);

  /// Like `add`, but only if the cache knows the prefix.
  void update(table_number in, key_values prefix, row_list rows);

  /// Forgets the rows of a prefix. Rows that were too large still count as
  /// such, so that each change of a long list does not cause another attempt.
  void forget(table_number in, key_values prefix);

  /// Returns what a row adds toward `rows_bytes_max`.
  static std::size_t bytes_of(const row_values& row, std::size_t prefix_size);

  std::size_t bytes() const {
    return (entries_.size() * sizeof(entry)) + heap_bytes_;
  }

private:
  /// Its bytes are the key, a byte that is 1 if the rows are too large, and the
  /// remaining columns of each row.
  struct entry {
    // NOLINTNEXTLINE(modernize-avoid-c-arrays): a vector is 16 bytes larger
    std::unique_ptr<std::byte[]> bytes;
    std::uint32_t size = 0;
    std::uint32_t hash = 0;
  };

  std::span<entry> places_of(std::uint32_t hash);
  entry* entry_of(table_number in, key_values prefix);
  entry& place_for(std::uint32_t hash);
  void write(entry& to, key_values prefix, row_list rows);
  void clear(entry& x);
  void grow();

  std::size_t bytes_max_;
  std::size_t heap_bytes_ = 0;
  std::size_t used_ = 0;
  /// Moves with each eviction, and so chooses the next victim.
  std::size_t victim_ = 0;
  std::vector<entry> entries_;
  /// The key that `entry_of` has encoded last, and its hash.
  byte_vector key_;
  std::uint32_t hash_ = 0;
  table_number last_table_ = 0;
};

} // namespace jindou::storage
