#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

/// Access to SQLite's pages in memory, for `connection::overwriting`.
/// `PRAGMA secure_delete` overwrites a deleted row where it is now. But when
/// SQLite moves rows between pages, it leaves copies of them in the unused part
/// of a page. These copies would outlast the deletion of their rows.
namespace jindou::storage {

/// Wraps SQLite's page cache, so that `connection::overwriting` can find the
/// pages that it has changed. Returns false on failure.
/// Shape: SQLite is not initialized yet.
bool wrap_page_cache();

/// Zeroes the unused bytes between the row pointers and the rows of a b-tree
/// page. Other kinds of pages stay unchanged. `page_count` is the size of the
/// database.
/// Shape: the database does not use auto-vacuum.
void clear_unused_bytes(std::span<std::byte> page, std::uint64_t page_count);

} // namespace jindou::storage
