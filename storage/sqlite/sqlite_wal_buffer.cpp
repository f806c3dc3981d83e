#include "storage/sqlite/sqlite_wal_buffer.hpp"

#include "messages/basics/assert.hpp"
#include "messages/scheduling/run_progress.hpp"

#include <sqlite3.h>

#include <cstddef>

namespace jindou::storage {

namespace {

/// SQLite's file layer can only write less than 128 KiB per call.
constexpr std::size_t joined_bytes_max = 127 << 10;

/// Replaces the methods of the open write-ahead log during one commit. So it
/// works with any VFS, and no byte can be written after the write lock is gone.
struct joining_methods {
  /// The first member, so that the file's pointer to it leads to the others.
  sqlite3_io_methods table;
  const sqlite3_io_methods* real;
  std::vector<char>* pending;
  /// The offset of `pending` in the file.
  sqlite3_int64 at;
};

joining_methods& joining_of(const sqlite3_file* file) {
  return *reinterpret_cast<joining_methods*>(
    const_cast<sqlite3_io_methods*>(file->pMethods));
}

int write_pending(sqlite3_file* file) {
  const auto& x = joining_of(file);
  if (x.pending->empty())
    return SQLITE_OK;
  auto rc = x.real->xWrite(file, x.pending->data(),
                           static_cast<int>(x.pending->size()), x.at);
  x.pending->clear();
  scheduling::note_progress(); // A large commit on a slow disk is no hang.
  return rc;
}

int join_write(sqlite3_file* file, const void* bytes, int size,
               sqlite3_int64 at) {
  auto& x = joining_of(file);
  auto held = x.pending->size();
  if (at != x.at + static_cast<sqlite3_int64>(held)
      || held + static_cast<std::size_t>(size) > joined_bytes_max)
    if (auto rc = write_pending(file); rc != SQLITE_OK)
      return rc;
  if (x.pending->empty())
    x.at = at;
  const auto* first = static_cast<const char*>(bytes);
  x.pending->insert(x.pending->end(), first, first + size);
  return SQLITE_OK;
}

/// Calls a method that must see all earlier writes.
template <auto Method, class... Args>
int after_pending(sqlite3_file* file, Args... args) {
  auto rc = write_pending(file);
  return rc == SQLITE_OK ? (joining_of(file).real->*Method)(file, args...) : rc;
}

/// Without "powersafe overwrite", a build option of SQLite, a commit pads the
/// log to the end of a sector. It writes a part of the padding after its sync.
bool writes_after_sync(sqlite3* db) {
  sqlite3_file* file = nullptr;
  sqlite3_file_control(db, "main", SQLITE_FCNTL_FILE_POINTER,
                       static_cast<void*>(&file));
  auto traits = file->pMethods->xDeviceCharacteristics(file);
  return (traits & SQLITE_IOCAP_POWERSAFE_OVERWRITE) == 0;
}

} // namespace

int commit_with_joined_writes(sqlite3* db, sqlite3_stmt* commit,
                              std::vector<char>& buffer) {
  if (writes_after_sync(db))
    return sqlite3_step(commit);
  sqlite3_file* log = nullptr;
  sqlite3_file_control(db, "main", SQLITE_FCNTL_JOURNAL_POINTER,
                       static_cast<void*>(&log));
  JINDOU_ASSERT(log != nullptr && log->pMethods != nullptr);
  // An allocation must not throw inside SQLite.
  buffer.reserve(joined_bytes_max);
  joining_methods x{*log->pMethods, log->pMethods, &buffer, 0};
  x.table.xWrite = join_write;
  x.table.xSync = after_pending<&sqlite3_io_methods::xSync>;
  x.table.xRead = after_pending<&sqlite3_io_methods::xRead>;
  x.table.xTruncate = after_pending<&sqlite3_io_methods::xTruncate>;
  x.table.xFileSize = after_pending<&sqlite3_io_methods::xFileSize>;
  log->pMethods = &x.table;
  auto rc = sqlite3_step(commit);
  log->pMethods = x.real;
  JINDOU_ASSERT(rc != SQLITE_DONE || buffer.empty());
  buffer.clear();
  return rc;
}

} // namespace jindou::storage
