#include "messages/basics/try.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <vector>

// This is the only code that reads and writes the bytes of the write-ahead log
// directly. It uses SQLite's own file handle, because the file may be in a
// non-default VFS.

namespace jindou::storage {

namespace {

/// The size of one read or write. SQLite's file layer can only write less than
/// 128 KiB per call.
constexpr sqlite3_int64 chunk_bytes = 1 << 16;

/// Reads the whole file, writes the same bytes back and syncs it. Returns an
/// SQLite result code.
int write_again(sqlite3_file* log) {
  sqlite3_int64 size = 0;
  auto rc = log->pMethods->xFileSize(log, &size);
  std::vector<char> chunk(
    static_cast<std::size_t>(std::min(size, chunk_bytes)));
  for (sqlite3_int64 at = 0; rc == SQLITE_OK && at < size; at += chunk_bytes) {
    auto n = static_cast<int>(std::min(size - at, chunk_bytes));
    rc = log->pMethods->xRead(log, chunk.data(), n, at);
    if (rc == SQLITE_OK)
      rc = log->pMethods->xWrite(log, chunk.data(), n, at);
  }
  return rc == SQLITE_OK ? log->pMethods->xSync(log, SQLITE_SYNC_NORMAL) : rc;
}

} // namespace

result<void> connection::write_log_again() {
  // Hold the write lock, so that no other connection appends to the write-ahead
  // log or restarts it during the rewrite.
  const auto alone = transaction::begin(*this);
  TRY(alone);
  sqlite3_file* log = nullptr;
  auto rc = sqlite3_file_control(native(), "main", SQLITE_FCNTL_JOURNAL_POINTER,
                                 static_cast<void*>(&log));
  if (rc == SQLITE_OK)
    rc = write_again(log);
  if (rc != SQLITE_OK)
    return failure(nullptr, rc, "write the write-ahead log again");
  return {};
}

} // namespace jindou::storage
