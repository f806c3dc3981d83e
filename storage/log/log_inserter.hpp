#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/entries/store.hpp"
#include "storage/schema/tables.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <cstddef>
#include <span>
#include <vector>

namespace jindou::storage {

/// Inserts rows into the table `log`, several with one statement. For each
/// statement, SQLite must first find the end of the table.
class log_inserter {
public:
  explicit log_inserter(connection& db);

  /// Copies the record, and gives the copy the number of its replica. The row
  /// may be inserted only by a later call.
  result<void> add(position pos, byte_span record, rep_t rep);

  /// Inserts the waiting rows.
  result<void> finish();

  /// Forgets the waiting rows, after their transaction has failed.
  void clear();

private:
  struct row {
    position pos = 0;
    std::size_t begin = 0;
    std::size_t size = 0;
  };

  bool is_split(const row& x) const;
  result<void> insert(statement& with, std::span<const row> rows);

  statement one_;
  statement many_;
  /// Inserts into the view, which splits the record.
  statement split_;
  /// Larger pages hold several records of the sizes that the view splits.
  bool splits_;
  std::vector<row> rows_;
  byte_vector bytes_;
};

} // namespace jindou::storage
