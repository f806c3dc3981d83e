#pragma once

#include <vector>

struct sqlite3;
struct sqlite3_stmt;

namespace jindou::storage {

/// Runs the statement `commit` of `db`, and joins its writes to the write-ahead
/// log. SQLite alone makes two system calls for each page. `buffer` only saves
/// allocations. Returns the result of the statement's step, which includes the
/// errors of the joined writes.
/// Shape: `db` is in WAL mode with `synchronous=FULL`. SQLite then syncs the
///        pages before it shows them to readers, and the sync writes `buffer`.
int commit_with_joined_writes(sqlite3* db, sqlite3_stmt* commit,
                              std::vector<char>& buffer);

} // namespace jindou::storage
