#include "messages/basics/try.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "storage/sqlite/sqlite_inner.hpp"
#include "storage/sqlite/sqlite_wal_buffer.hpp"

#include <sqlite3.h>

#include <tuple>
#include <utility>

namespace jindou::storage {

result<void> connection::inner::step(sqlite3_stmt*& x, const char* sql,
                                     bool joined) {
  auto rc = SQLITE_OK;
  if (x == nullptr)
    rc
      = sqlite3_prepare_v3(db, sql, -1, SQLITE_PREPARE_PERSISTENT, &x, nullptr);
  if (rc == SQLITE_OK)
    rc
      = joined ? commit_with_joined_writes(db, x, wal_buffer) : sqlite3_step(x);
  if (rc == SQLITE_ROW)
    return {};
  result<void> res;
  if (rc != SQLITE_DONE)
    res = failure(db, rc, sql);
  sqlite3_reset(x);
  return res;
}

result<transaction> transaction::begin(connection& db, kind k) {
  if (k == kind::read && db.in_transaction())
    return transaction{nullptr, k};
  auto& x = *db.inner_;
  if (k == kind::write)
    db.release_read_lock();
  auto start = [&x, k] {
    return k == kind::read ? x.step(x.begin_read, "BEGIN")
                           : x.step(x.begin_write, "BEGIN IMMEDIATE");
  };
  auto done = start();
  // A connection with a read lock neither waits for another writer nor sees
  // what that one has written.
  if (!done && x.keeps_read_lock()) {
    db.release_read_lock();
    if (done.error().what == fault::locked)
      done = start();
  }
  TRY(done);
  return transaction{&db, k};
}

transaction::transaction(transaction&& x) noexcept
    : db_(std::exchange(x.db_, nullptr)), kind_(x.kind_) {
  // nop
}

transaction::~transaction() {
  if (db_ == nullptr)
    return;
  // SQLite recovers from an error only when the connection has no lock.
  db_->release_read_lock();
  auto& x = *db_->inner_;
  if (db_->in_transaction())
    std::ignore = static_cast<bool>(x.step(x.rollback, "ROLLBACK"));
}

result<void> transaction::commit() {
  if (db_ == nullptr)
    return {};
  auto& x = *db_->inner_;
  if (kind_ == kind::flush && !x.keeps_read_lock())
    TRY(x.step(x.read_lock, "PRAGMA schema_version"));
  TRY(x.step(x.commit, "COMMIT", kind_ == kind::flush));
  db_ = nullptr;
  return {};
}

} // namespace jindou::storage
