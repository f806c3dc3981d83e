#include "storage/sqlite/sqlite.hpp"

#include "messages/text/hex.hpp"
#include "storage/sqlite/sqlite_cached_reads.hpp"
#include "storage/sqlite/sqlite_inner.hpp"
#include "storage/sqlite/sqlite_pages.hpp"
#include "storage/sqlite/sqlite_schema.hpp"

#include <sqlite3.h>

#include <cerrno>
#include <utility>

namespace jindou::storage {

namespace {

fault first_fault_of(int code) {
  switch (code & 0xff) {
  case SQLITE_OK:
  case SQLITE_ROW:
  case SQLITE_DONE:
    return fault::none;
  case SQLITE_FULL:
    return fault::full;
  case SQLITE_CORRUPT:
  case SQLITE_NOTADB:
    return fault::corrupt;
  case SQLITE_READONLY:
    return fault::readonly;
  case SQLITE_BUSY:
  case SQLITE_LOCKED:
    return fault::locked;
  case SQLITE_NOMEM:
    return fault::no_memory;
  default:
    break;
  }
  if (code == SQLITE_IOERR_FSYNC || code == SQLITE_IOERR_DIR_FSYNC)
    return fault::sync;
  if (code == SQLITE_IOERR_CORRUPTFS)
    return fault::corrupt;
  if (code == SQLITE_IOERR_NOMEM)
    return fault::no_memory;
  return fault::io;
}

/// One thread per connection and no memory statistics: locks that we do not
/// need. Must run before the first connection of the process.
bool configure_once() {
  static const bool done = [] {
    return sqlite3_config(SQLITE_CONFIG_MULTITHREAD) == SQLITE_OK
           && sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0) == SQLITE_OK
           && wrap_page_cache() && sqlite3_initialize() == SQLITE_OK
           && cached_reads::install();
  }();
  return done;
}

int note_wal_pages(void* pages, sqlite3*, const char*, int n) {
  *static_cast<std::uint32_t*>(pages) = static_cast<std::uint32_t>(n);
  return SQLITE_OK;
}

std::string immutable_uri(std::string_view path) {
  std::string res = "file:";
  for (auto x : as_bytes(path))
    res += '%' + hex_of({&x, 1});
  return res + "?immutable=1";
}

} // namespace

fault fault_of(int code, int os_errno) {
  auto grows = code == SQLITE_IOERR_WRITE || code == SQLITE_IOERR_SHMSIZE;
  auto opens = (code & 0xff) == SQLITE_CANTOPEN;
  if ((grows || opens) && (os_errno == ENOSPC || os_errno == EDQUOT))
    return fault::full;
  if (opens && (os_errno == EROFS || os_errno == EACCES))
    return fault::readonly;
  if (opens && os_errno == ENOENT)
    return fault::gone;
  return first_fault_of(code);
}

error failure(sqlite3* db, int code, std::string context) {
  error res;
  res.what = fault_of(code, 0);
  res.sqlite_code = code;
  res.context = std::move(context);
  if (db != nullptr) {
    res.os_errno = sqlite3_system_errno(db);
    res.what = fault_of(code, res.os_errno);
    res.context += ": ";
    res.context += sqlite3_errmsg(db);
  }
  return res;
}

// -- connection ---------------------------------------------------------------

connection::connection() = default;
connection::connection(connection&&) noexcept = default;
connection& connection::operator=(connection&&) noexcept = default;
connection::~connection() = default;

result<connection> connection::open(const connection_options& options) {
  if (!configure_once())
    return error{fault::io, SQLITE_MISUSE, 0, "configure sqlite"};
  int flags = SQLITE_OPEN_NOMUTEX | SQLITE_OPEN_EXRESCODE;
  flags |= options.read_only ? SQLITE_OPEN_READONLY : SQLITE_OPEN_READWRITE;
  if (options.create)
    flags |= SQLITE_OPEN_CREATE;
  auto name = options.immutable ? immutable_uri(options.path) : options.path;
  flags |= options.immutable ? SQLITE_OPEN_URI : 0;
  connection res;
  res.inner_ = std::make_unique<inner>();
  auto vfs = options.vfs.empty() ? nullptr : options.vfs.c_str();
  auto rc = sqlite3_open_v2(name.c_str(), &res.inner_->db, flags, vfs);
  if (rc != SQLITE_OK)
    return failure(res.native(), rc, "open " + options.path);
  auto db = res.inner_->db;
  res.wait_for_lock(options.busy_timeout);
  // A checkpoint at close would hide its error.
  sqlite3_db_config(db, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  auto settings = "PRAGMA cache_size=-" + std::to_string(options.cache_kib)
                  + ";PRAGMA mmap_size=0;PRAGMA secure_delete=FAST;"
                    "PRAGMA cell_size_check=ON;PRAGMA trusted_schema=OFF;"
                    "PRAGMA temp_store=MEMORY";
  if (auto done = res.run(settings); !done)
    return done.error();
  return res;
}

result<void> connection::use_wal(std::uint32_t new_page_bytes) {
  // SQLite's own limit on the length of the log would swallow a failed look at
  // that file.
  auto done = run("PRAGMA page_size=" + std::to_string(new_page_bytes)
                  + ";PRAGMA auto_vacuum=NONE;"
                    "PRAGMA journal_mode=WAL;PRAGMA synchronous=FULL;"
                    "PRAGMA journal_size_limit=-1;PRAGMA wal_autocheckpoint=0");
  if (!done)
    return done;
  sqlite3_wal_hook(inner_->db, note_wal_pages, &inner_->wal_pages);
  statement mode{*this, "PRAGMA journal_mode"};
  auto row = mode.step();
  if (!row)
    return row.error();
  if (mode.text(0) != "wal")
    return error{fault::io, SQLITE_ERROR, 0, "no write-ahead log here"};
  auto size = number("PRAGMA page_size");
  if (!size)
    return size.error();
  inner_->page_bytes = static_cast<std::uint32_t>(*size);
  return {};
}

std::uint32_t connection::page_bytes() const {
  return inner_->page_bytes;
}

bool knows_table(connection& db, const char* name) {
  return sqlite3_table_column_metadata(db.native(), "main", name, nullptr,
                                       nullptr, nullptr, nullptr, nullptr,
                                       nullptr)
         == SQLITE_OK;
}

result<void> connection::run(const std::string& sql) {
  auto rc = sqlite3_exec(inner_->db, sql.c_str(), nullptr, nullptr, nullptr);
  if (rc != SQLITE_OK)
    return failure(inner_->db, rc, sql.substr(0, 80));
  return {};
}

result<std::int64_t> connection::number(std::string_view sql) {
  statement query{*this, sql};
  auto row = query.step();
  if (!row)
    return row.error();
  if (!*row)
    return error{fault::not_found, 0, 0, std::string{sql}};
  return query.integer(0);
}

void connection::wait_for_lock(std::chrono::milliseconds limit) {
  inner_->patience = limit;
  sqlite3_busy_timeout(inner_->db, static_cast<int>(limit.count()));
}

result<checkpoint_state>
connection::checkpoint(checkpoint_mode mode,
                       std::chrono::milliseconds patience) {
  auto how = mode == checkpoint_mode::passive   ? SQLITE_CHECKPOINT_PASSIVE
             : mode == checkpoint_mode::restart ? SQLITE_CHECKPOINT_RESTART
                                                : SQLITE_CHECKPOINT_TRUNCATE;
  release_read_lock();
  checkpoint_state res;
  res.waited = mode == checkpoint_mode::truncate;
  sqlite3_busy_timeout(inner_->db, static_cast<int>(patience.count()));
  // Frames are counted only where a schema is named.
  auto rc = sqlite3_wal_checkpoint_v2(inner_->db, "main", how, &res.log_frames,
                                      &res.moved_frames);
  wait_for_lock(inner_->patience);
  // A reader in the way holds back only what is newer than what it reads.
  if (rc != SQLITE_OK && (rc & 0xff) != SQLITE_BUSY)
    return failure(inner_->db, rc, "checkpoint");
  res.complete = res.log_frames >= 0 && res.log_frames == res.moved_frames;
  res.emptied = res.waited && rc == SQLITE_OK;
  if (res.log_frames == 0)
    inner_->wal_pages = 0;
  return res;
}

void connection::release_read_lock() {
  sqlite3_reset(inner_->read_lock);
}

std::uint32_t connection::wal_pages() const {
  return inner_->wal_pages;
}

std::uint32_t connection::pages_written() const {
  auto pages = 0;
  auto unused = 0;
  sqlite3_db_status(native(), SQLITE_DBSTATUS_CACHE_WRITE, &pages, &unused, 0);
  return static_cast<std::uint32_t>(pages);
}

bool connection::in_transaction() const {
  return sqlite3_get_autocommit(inner_->db) == 0;
}

sqlite3* connection::native() const {
  return inner_->db;
}

// -- statement ----------------------------------------------------------------

statement::statement(connection& db, std::string_view sql) : db_(db.native()) {
  code_
    = sqlite3_prepare_v3(db.native(), sql.data(), static_cast<int>(sql.size()),
                         SQLITE_PREPARE_PERSISTENT, &stmt_, nullptr);
}

statement::statement(statement&& x) noexcept
    : db_(x.db_), stmt_(std::exchange(x.stmt_, nullptr)), code_(x.code_) {
  // nop
}

statement& statement::operator=(statement&& x) noexcept {
  std::swap(db_, x.db_);
  std::swap(stmt_, x.stmt_);
  std::swap(code_, x.code_);
  return *this;
}

statement::~statement() {
  sqlite3_finalize(stmt_);
}

void statement::note(int code) {
  if (code_ == SQLITE_OK)
    code_ = code;
}

void statement::bind_number(int i, std::int64_t x) {
  note(sqlite3_bind_int64(stmt_, i, x));
}

void statement::bind_one(int i, std::string_view x) {
  auto p = x.empty() ? "" : x.data(); // a null pointer would bind NULL
  note(sqlite3_bind_text64(stmt_, i, p, x.size(), SQLITE_STATIC, SQLITE_UTF8));
}

void statement::bind_one(int i, byte_span x) {
  static constexpr std::byte nothing{};
  auto p = x.empty() ? &nothing : x.data();
  note(sqlite3_bind_blob64(stmt_, i, p, x.size(), SQLITE_STATIC));
}

void statement::bind_one(int i, const value& x) {
  if (auto number = std::get_if<std::int64_t>(&x))
    bind_number(i, *number);
  else if (auto chars = std::get_if<std::string>(&x))
    bind_one(i, std::string_view{*chars});
  else
    bind_one(i, byte_span{std::get<byte_vector>(x)});
}

result<bool> statement::step() {
  if (code_ == SQLITE_OK) {
    const auto stepped = cached_reads::step(stmt_);
    if (!stepped) {
      sqlite3_reset(stmt_);
      return error{fault::io, SQLITE_IOERR_READ, EAGAIN, {}};
    }
    const auto rc = *stepped;
    if (rc == SQLITE_ROW)
      return true;
    if (rc == SQLITE_DONE) {
      sqlite3_reset(stmt_);
      return false;
    }
    code_ = rc;
  }
  auto sql = stmt_ == nullptr ? "prepare" : sqlite3_sql(stmt_);
  auto res = failure(db_, code_, sql);
  sqlite3_reset(stmt_);
  if (stmt_ != nullptr)
    code_ = SQLITE_OK;
  return res;
}

result<void> statement::run() {
  return each([] {});
}

void statement::reset() {
  sqlite3_reset(stmt_);
}

std::int64_t statement::integer(int column) const {
  return sqlite3_column_int64(stmt_, column);
}

std::string_view statement::text(int column) const {
  auto p = sqlite3_column_text(stmt_, column);
  auto n = static_cast<std::size_t>(sqlite3_column_bytes(stmt_, column));
  return {reinterpret_cast<const char*>(p), p == nullptr ? 0 : n};
}

byte_span statement::blob(int column) const {
  auto p = sqlite3_column_blob(stmt_, column);
  auto n = static_cast<std::size_t>(sqlite3_column_bytes(stmt_, column));
  return {static_cast<const std::byte*>(p), p == nullptr ? 0 : n};
}

} // namespace jindou::storage
