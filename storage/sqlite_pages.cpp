#include "storage/sqlite_pages.hpp"

#include "storage/log.hpp"
#include "storage/schema/page_size.hpp"
#include "storage/sqlite.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <atomic>
#include <map>

namespace jindou::storage {

namespace {

/// Maps pages to their caches. A changed page stays pinned until the commit.
using pinned_pages = std::map<sqlite3_pcache_page*, sqlite3_pcache*>;

/// The methods of SQLite's own page cache, which still does all the work.
sqlite3_pcache_methods2 builtin_cache;

/// Null unless this thread is in `connection::overwriting`.
thread_local pinned_pages* watched_pages = nullptr;

/// Collects the pages that this thread pins while the object lives.
struct page_watch {
  page_watch() {
    watched_pages = &pages;
  }

  page_watch(const page_watch&) = delete;
  page_watch& operator=(const page_watch&) = delete;

  ~page_watch() {
    watched_pages = nullptr;
  }

  pinned_pages pages;
};

sqlite3_pcache_page* fetch_page(sqlite3_pcache* cache, unsigned key,
                                int create) noexcept {
  auto* res = builtin_cache.xFetch(cache, key, create);
  if (watched_pages != nullptr && res != nullptr)
    watched_pages->insert_or_assign(res, cache);
  return res;
}

void unpin_page(sqlite3_pcache* cache, sqlite3_pcache_page* page,
                int discard) noexcept {
  if (watched_pages != nullptr)
    watched_pages->erase(page);
  builtin_cache.xUnpin(cache, page, discard);
}

/// Truncating or destroying a cache frees its pages without unpinning them.
void forget_pages(const sqlite3_pcache* cache) {
  if (watched_pages != nullptr)
    std::erase_if(*watched_pages,
                  [cache](const auto& x) { return x.second == cache; });
}

void truncate_cache(sqlite3_pcache* cache, unsigned limit) noexcept {
  forget_pages(cache);
  builtin_cache.xTruncate(cache, limit);
}

void destroy_cache(sqlite3_pcache* cache) noexcept {
  forget_pages(cache);
  builtin_cache.xDestroy(cache);
}

void warn_once_of_fragments() {
  static std::atomic_flag is_logged;
  if (!is_logged.test_and_set())
    log().warn("[erasure-incomplete] store.db has so many pages that erased "
               "data can leave fragments in it. Stop the node, and run "
               "jindou-node --shrink.");
}

result<void> clear_pages(connection& db, const pinned_pages& all) {
  // A store has pointer map pages only if another program has turned on
  // auto-vacuum. Their first byte can look like the kind of a b-tree page.
  auto mapped = db.number("PRAGMA auto_vacuum");
  if (!mapped || *mapped != 0)
    return mapped ? result<void>{} : mapped.error();
  auto size = db.number("PRAGMA page_size");
  auto count = size ? db.number("PRAGMA page_count") : size;
  if (!count)
    return count.error();
  if (static_cast<std::uint64_t>(*count) >= erasable_pages_max)
    warn_once_of_fragments();
  for (const auto& [page, cache] : all)
    clear_unused_bytes(
      {static_cast<std::byte*>(page->pBuf), static_cast<std::size_t>(*size)},
      static_cast<std::uint64_t>(*count));
  return {};
}

} // namespace

bool wrap_page_cache() {
  if (sqlite3_config(SQLITE_CONFIG_GETPCACHE2, &builtin_cache) != SQLITE_OK)
    return false;
  auto wrapped = builtin_cache;
  wrapped.xFetch = fetch_page;
  wrapped.xUnpin = unpin_page;
  wrapped.xTruncate = truncate_cache;
  wrapped.xDestroy = destroy_cache;
  return sqlite3_config(SQLITE_CONFIG_PCACHE2, &wrapped) == SQLITE_OK;
}

/// The layout is that of "B-tree Pages" in SQLite's file format: the kind at
/// offset 0, the number of rows at 3, and the start of the rows at 5.
void clear_unused_bytes(std::span<std::byte> page, std::uint64_t page_count) {
  auto kind = std::to_integer<unsigned>(page[0]);
  auto leaf = kind == 10 || kind == 13;
  auto interior = kind == 2 || kind == 5;
  // Overflow pages and free list pages begin with a big-endian page number. In
  // a database of 2^25 pages or more, its first byte can look like a kind.
  if ((!leaf && !interior) || kind <= page_count >> 24)
    return;
  auto number_at = [page](std::size_t at) {
    return std::to_integer<std::size_t>(page[at]) << 8
           | std::to_integer<std::size_t>(page[at + 1]);
  };
  auto first = (leaf ? 8 : 12) + (2 * number_at(3));
  auto end = number_at(5);
  if (first < end && end <= page.size())
    std::ranges::fill(page.subspan(first, end - first), std::byte{0});
}

result<void>
connection::overwriting(const std::function<result<void>()>& change) {
  if (watched_pages != nullptr)
    return change();
  page_watch watch;
  if (auto done = run("PRAGMA secure_delete=ON"); !done)
    return done;
  auto done = change();
  if (done)
    done = clear_pages(*this, watch.pages);
  auto back = run("PRAGMA secure_delete=FAST");
  return done ? back : done;
}

} // namespace jindou::storage
