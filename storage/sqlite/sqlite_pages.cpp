#include "storage/sqlite/sqlite_pages.hpp"

#include "messages/basics/try.hpp"
#include "storage/sqlite/btree_pages.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <sqlite3.h>

#include <map>
#include <utility>

namespace jindou::storage {

namespace {

/// The methods of SQLite's own page cache, which still does all the work.
sqlite3_pcache_methods2 builtin_cache;

struct page_watch;

/// Null unless this thread is in `connection::overwriting`.
thread_local page_watch* current_watch = nullptr;

/// Follows the pages that this thread uses while the object lives. SQLite
/// reaches each of them from its root, so the watch also sees all their
/// parents.
struct page_watch {
  explicit page_watch(std::size_t bytes) : page_bytes(bytes) {
    current_watch = this;
  }

  page_watch(const page_watch&) = delete;
  page_watch& operator=(const page_watch&) = delete;

  ~page_watch() {
    current_watch = nullptr;
  }

  std::span<std::byte> bytes_of(const sqlite3_pcache_page* page) const {
    return {static_cast<std::byte*>(page->pBuf), page_bytes};
  }

  std::size_t page_bytes;
  /// The first cache that is used. Temporary tables have others.
  sqlite3_pcache* cache = nullptr;
  /// A changed page stays pinned until the commit.
  std::map<sqlite3_pcache_page*, page_number> pinned;
  btree_paths paths;
};

page_watch* watch_of(sqlite3_pcache* cache) {
  auto* res = current_watch;
  if (res != nullptr && res->cache == nullptr)
    res->cache = cache;
  return res != nullptr && res->cache == cache ? res : nullptr;
}

/// If a full cache gives no page, SQLite writes changed pages before the
/// commit, and so before they are cleared. So a watched cache grows instead.
sqlite3_pcache_page* fetch_page(sqlite3_pcache* cache, unsigned key,
                                int create) noexcept {
  constexpr int create_also_if_full = 2;
  auto* watch = watch_of(cache);
  auto* res = builtin_cache.xFetch(
    cache, key, watch != nullptr && create != 0 ? create_also_if_full : create);
  if (watch != nullptr && res != nullptr)
    watch->pinned.insert_or_assign(res, key);
  return res;
}

void unpin_page(sqlite3_pcache* cache, sqlite3_pcache_page* page,
                int discard) noexcept {
  if (auto* watch = watch_of(cache))
    if (const auto was = watch->pinned.extract(page); was && discard == 0)
      watch->paths.note(was.mapped(), watch->bytes_of(page));
  builtin_cache.xUnpin(cache, page, discard);
}

/// SQLite sorts neighbouring pages when it moves rows between them.
void renumber_page(sqlite3_pcache* cache, sqlite3_pcache_page* page,
                   unsigned from, unsigned to) noexcept {
  if (auto* watch = watch_of(cache))
    watch->pinned.insert_or_assign(page, to);
  builtin_cache.xRekey(cache, page, from, to);
}

/// This frees pages without unpinning them.
void truncate_cache(sqlite3_pcache* cache, unsigned limit) noexcept {
  if (auto* watch = watch_of(cache))
    std::erase_if(watch->pinned,
                  [limit](const auto& x) { return x.second >= limit; });
  builtin_cache.xTruncate(cache, limit);
}

result<std::vector<page_number>> root_pages(connection& db) {
  std::vector<page_number> res;
  statement all{db, "SELECT rootpage FROM sqlite_master"};
  auto row = all.step();
  for (; row && *row; row = all.step())
    res.push_back(static_cast<page_number>(all.integer(0)));
  TRY(row);
  return res;
}

void clear_pages(page_watch& seen, std::vector<page_number> roots) {
  for (const auto& [page, number] : seen.pinned)
    seen.paths.note(number, seen.bytes_of(page));
  const auto of_btrees = seen.paths.reached_from(std::move(roots));
  for (const auto& [page, number] : seen.pinned)
    if (of_btrees.contains(number))
      clear_unused_bytes(seen.bytes_of(page));
}

} // namespace

bool wrap_page_cache() {
  if (sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &builtin_cache) != SQLITE_OK)
    return false;
  auto wrapped = builtin_cache;
  wrapped.xFetch = fetch_page;
  wrapped.xUnpin = unpin_page;
  wrapped.xRekey = renumber_page;
  wrapped.xTruncate = truncate_cache;
  return sqlite3_config(SQLITE_CONFIG_PCACHE2, &wrapped) == SQLITE_OK;
}

result<void>
connection::overwriting(const std::function<result<void>()>& change) {
  if (current_watch != nullptr)
    return change();
  TRY(size, number("PRAGMA page_size"));
  page_watch watch{static_cast<std::size_t>(size)};
  // This first read also shows the watch the cache of this connection.
  TRY(roots, root_pages(*this));
  TRY(run("PRAGMA secure_delete=ON"));
  auto done = change();
  if (done)
    clear_pages(watch, std::move(roots));
  auto back = run("PRAGMA secure_delete=FAST");
  TRY(done);
  return back;
}

} // namespace jindou::storage
