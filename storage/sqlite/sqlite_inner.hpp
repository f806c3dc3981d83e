#pragma once

#include "storage/sqlite/sqlite.hpp"

#include <sqlite3.h>

#include <vector>

/// The private state of `connection`. Only the wrapper's sources include this.
namespace jindou::storage {

struct connection::inner {
  sqlite3* db = nullptr;
  std::uint32_t wal_pages = 0;
  std::uint32_t page_bytes = 0;
  std::chrono::milliseconds patience{0};
  /// These statements are prepared at their first use, and then kept.
  sqlite3_stmt* begin_read = nullptr;
  sqlite3_stmt* begin_write = nullptr;
  sqlite3_stmt* commit = nullptr;
  sqlite3_stmt* rollback = nullptr;
  /// While this statement is at its row, a commit keeps the read lock.
  sqlite3_stmt* read_lock = nullptr;
  std::vector<char> wal_buffer;

  /// Runs `x`, whose text is `sql`, to its first row or to its end. `joined` is
  /// for `commit_with_joined_writes`.
  result<void> step(sqlite3_stmt*& x, const char* sql, bool joined = false);

  bool keeps_read_lock() const {
    return sqlite3_stmt_busy(read_lock) != 0;
  }

  ~inner() {
    for (auto* x : {begin_read, begin_write, commit, rollback, read_lock})
      sqlite3_finalize(x);
    sqlite3_close_v2(db); // statements that live on finish it
  }
};

} // namespace jindou::storage
