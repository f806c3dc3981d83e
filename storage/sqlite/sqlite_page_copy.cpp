#include "storage/schema/page_size.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <sqlite3.h>

#include <string>
#include <utility>

namespace jindou::storage {

result<page_copy> page_copy::begin(connection& from, const std::string& path) {
  auto to
    = connection::open({.path = path, .create = true, .cache_kib = 1'024});
  if (!to)
    return to.error();
  // An unfinished copy is useless, so it needs no journal. The caller syncs it.
  // SQLite's default limit of pages is a quarter of what a store can have.
  if (auto done = to->run("PRAGMA journal_mode=OFF;PRAGMA synchronous=OFF;"
                          "PRAGMA max_page_count="
                          + std::to_string(store_pages_max));
      !done)
    return done.error();
  page_copy res;
  res.to_ = std::move(*to);
  res.native_
    = sqlite3_backup_init(res.to_.native(), "main", from.native(), "main");
  if (res.native_ == nullptr)
    return failure(res.to_.native(), sqlite3_errcode(res.to_.native()),
                   "begin a copy " + path);
  return res;
}

page_copy::page_copy(page_copy&& x) noexcept
    : to_(std::move(x.to_)), native_(std::exchange(x.native_, nullptr)) {
  // nop
}

page_copy::~page_copy() {
  if (native_ != nullptr)
    sqlite3_backup_finish(native_);
}

result<bool> page_copy::step(int pages) {
  auto rc = sqlite3_backup_step(native_, pages);
  if (rc == SQLITE_OK)
    return false;
  if (rc != SQLITE_DONE) {
    auto res = failure(nullptr, rc, "copy pages: ");
    res.context += sqlite3_errstr(rc);
    return res;
  }
  rc = sqlite3_backup_finish(std::exchange(native_, nullptr));
  if (rc != SQLITE_OK)
    return failure(to_.native(), rc, "finish a copy");
  to_ = connection{};
  return true;
}

std::uint32_t page_copy::total() const {
  return native_ == nullptr
           ? 0
           : static_cast<std::uint32_t>(sqlite3_backup_pagecount(native_));
}

std::uint32_t page_copy::left() const {
  return native_ == nullptr
           ? 0
           : static_cast<std::uint32_t>(sqlite3_backup_remaining(native_));
}

} // namespace jindou::storage
