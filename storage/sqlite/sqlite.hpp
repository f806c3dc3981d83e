#pragma once

#include "storage/error.hpp"
#include "storage/schema/tables.hpp"

#include <chrono>
#include <concepts>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

struct sqlite3;
struct sqlite3_backup;
struct sqlite3_stmt;

/// Our own thin skin over SQLite; only its sources include SQLite's header.
/// None of it is safe for two threads at once.
namespace jindou::storage {

struct connection_options {
  std::string path = {};
  /// Name of a registered VFS; empty = the system's.
  std::string vfs = {};
  bool read_only = false;
  bool create = false;
  std::uint32_t cache_kib = 8'192;
  /// How long to wait for a lock; `fault::locked` then.
  std::chrono::milliseconds busy_timeout{2'000};
  /// Nobody writes the file, and it has no write-ahead log: none is made.
  bool immutable = false;
};

/// What a checkpoint did.
struct checkpoint_state {
  /// Everything in the write-ahead log has reached the main file.
  bool complete = false;
  /// Frames in the log and frames moved, by this checkpoint or earlier ones. 0
  /// and 0: the log is empty. Negative: another program checkpoints.
  int log_frames = 0;
  int moved_frames = 0;
  /// It waited for readers to truncate the log, perhaps not for long enough.
  bool waited = false;
  /// The log's file is truncated, so it holds no old versions of pages either.
  bool emptied = false;
};

/// `truncate` and `restart` wait for readers, so that the next commit writes to
/// the beginning of the log.
enum class checkpoint_mode { passive, truncate, restart };

/// Translates a result code of SQLite, with what the system says where it knows
/// better.
fault fault_of(int sqlite_code, int os_errno);

/// Translates the last error of a connection; null = of none.
error failure(sqlite3* db, int sqlite_code, std::string context);

/// One connection with our settings.
class connection {
public:
  connection();
  connection(connection&&) noexcept;
  connection& operator=(connection&&) noexcept;
  ~connection();

  static result<connection> open(const connection_options& options);

  /// Settings that may not touch a foreign file, so not part of `open`: WAL
  /// mode, full synchronisation, no automatic checkpoint. Only an empty file
  /// gets `new_page_bytes`.
  result<void> use_wal(std::uint32_t new_page_bytes = 8'192);

  /// The page size of the file. It is known only after `use_wal`.
  std::uint32_t page_bytes() const;

  /// Runs statements that give no rows.
  result<void> run(const std::string& sql);

  /// Reads one number, as of a pragma.
  result<std::int64_t> number(std::string_view sql);

  /// Changes how long to wait for a lock.
  void wait_for_lock(std::chrono::milliseconds limit);

  /// Moves the write-ahead log into the main file. A busy database is no error
  /// but an incomplete checkpoint.
  /// `patience` is how long it may wait for readers. Flushes wait behind it.
  /// Errors: every other one, `fault::full` included.
  result<checkpoint_state> checkpoint(checkpoint_mode mode,
                                      std::chrono::milliseconds patience
                                      = std::chrono::milliseconds{40});

  /// Runs `change` so that the bytes which it deletes, replaces or moves leave
  /// no copies in the new versions of the pages. The old versions stay in the
  /// files until a WAL checkpoint has emptied the write-ahead log.
  /// Shape: the caller has started a transaction, and commits it afterwards.
  result<void> overwriting(const std::function<result<void>()>& change);

  /// Writes what lies in the write-ahead log there once more and syncs it: what
  /// is read of it may never have reached the disk, if an earlier process saw a
  /// sync fail. Not within a transaction.
  result<void> write_log_again();

  /// Releases the read lock that a `transaction::kind::flush` has kept. Other
  /// write transactions and `checkpoint` do that themselves. A statement needs
  /// it if it writes outside a transaction or drops a table.
  void release_read_lock();

  /// Pages in the write-ahead log after the last commit.
  std::uint32_t wal_pages() const;

  /// Counts the pages that this connection has written, modulo 2^32.
  std::uint32_t pages_written() const;

  bool in_transaction() const;

  sqlite3* native() const;

private:
  friend class transaction;

  struct inner;
  std::unique_ptr<inner> inner_;
};

/// A prepared statement. Texts and blobs are bound as they lie: they must live
/// until the statement has run.
class statement {
public:
  statement() = default;
  statement(connection& db, std::string_view sql);
  statement(statement&&) noexcept;
  statement& operator=(statement&&) noexcept;
  ~statement();

  /// Binds all parameters from the first on.
  template <class... Ts>
  statement& bind(const Ts&... xs) {
    int i = 0;
    (bind_one(++i, xs), ...);
    return *this;
  }

  /// Binds one parameter, counted from 1.
  void bind_one(int i, std::string_view x);
  void bind_one(int i, byte_span x);
  void bind_one(int i, const value& x);

  template <std::integral T>
  void bind_one(int i, T x) {
    bind_number(i, static_cast<std::int64_t>(x));
  }

  /// Goes to the next row: true = there is one. After the last one and after an
  /// error the statement is as new.
  result<bool> step();

  /// Calls `f` at each row. If it returns a result, an error in that ends it.
  template <class F>
  result<void> each(F f) {
    for (;;) {
      auto more = step();
      if (!more)
        return more.error();
      if (!*more)
        return {};
      if constexpr (std::is_void_v<decltype(f())>) {
        f();
      } else if (auto done = f(); !done) {
        reset();
        return done;
      }
    }
  }

  /// Runs to the end; rows are skipped.
  result<void> run();

  /// Makes the statement as new before its last row was read.
  void reset();

  /// Columns of the present row, counted from 0.
  std::int64_t integer(int column) const;
  std::string_view text(int column) const;
  byte_span blob(int column) const;

  byte_vector bytes(int column) const {
    auto x = blob(column);
    return {x.begin(), x.end()};
  }

private:
  void bind_number(int i, std::int64_t x);
  void note(int code);

  sqlite3* db_ = nullptr;
  sqlite3_stmt* stmt_ = nullptr;
  int code_ = 0; // first error of prepare or bind
};

/// Rolls back at the end of its scope unless it was committed.
class transaction {
public:
  enum class kind {
    read,
    write,
    /// A write with few system calls, for a connection that commits often. It
    /// joins its writes to the write-ahead log, and keeps its read lock for the
    /// next one. That lock blocks only the checkpoints of other connections.
    /// Shape: the connection is as `use_wal` has left it.
    flush
  };

  /// A read within another transaction is a part of that one.
  static result<transaction> begin(connection& db, kind k = kind::write);

  transaction(transaction&&) noexcept;
  transaction& operator=(transaction&&) = delete;
  ~transaction();

  result<void> commit();

private:
  transaction(connection* db, kind k) : db_(db), kind_(k) {
    // nop
  }

  connection* db_;
  kind kind_;
};

/// Copies a database into a new file, some pages at a time, through the
/// connection that writes it: what that commits meanwhile reaches the copy,
/// too, so no read transaction has to stay open and nothing begins anew. The
/// copy is good once `step` has returned true; it is not synchronised.
class page_copy {
public:
  /// Errors: those of making the file.
  static result<page_copy> begin(connection& from, const std::string& path);

  page_copy(page_copy&&) noexcept;
  page_copy& operator=(page_copy&&) = delete;
  ~page_copy();

  /// Copies up to `pages`; not within a transaction. True = all are there, and
  /// the file is closed.
  /// Errors: `fault::full`, or any other; the copy is useless then, the
  ///         database as good as before.
  result<bool> step(int pages);

  /// Pages of the database and how many are still to come, as of the last step.
  std::uint32_t total() const;
  std::uint32_t left() const;

private:
  page_copy() = default;

  connection to_;
  sqlite3_backup* native_ = nullptr;
};

} // namespace jindou::storage
