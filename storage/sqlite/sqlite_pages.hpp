#pragma once

/// Access to SQLite's pages in memory, for `connection::overwriting`.
/// `PRAGMA secure_delete` overwrites a deleted row where it is now. But when
/// SQLite moves rows between pages, it leaves copies of them in the unused part
/// of a page. These copies would outlast the deletion of their rows.
namespace jindou::storage {

/// Wraps SQLite's page cache, so that `connection::overwriting` can find the
/// pages that it has changed. Returns false on failure.
/// Shape: SQLite is not initialized yet.
bool wrap_page_cache();

} // namespace jindou::storage
