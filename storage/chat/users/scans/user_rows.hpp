#pragma once

#include "messages/tables/rows.hpp"

#include <optional>
#include <string_view>
#include <vector>

/// Derives from the declaration of a keyed table which of its rows the export
/// and the erasure of a user cover. Pure.
namespace jindou::storage {

/// Returns the conversations, and the feature tables that can name a user.
std::vector<const keyed::description*> tables_with_users();

/// True if any row of the table can name any user.
bool is_searched_whole(const keyed::description& of);

/// True if only the rows whose key begins with a uid name that user. They are
/// in the user's own Raft group.
bool is_found_by_key(const keyed::description& of);

/// False for a table of a Raft group whose rows are the data of no user.
bool is_exported(const keyed::description& of);

/// Returns the rows that are the user's data: those with the user in the column
/// `content::uid`. A table without one has them in the channel (uid, person).
/// Shape: `is_exported(of)` is true.
keyed::row_range exported_rows(const keyed::description& of,
                               std::string_view uid);

/// True if any column of a row names the user, the user's own channel or a
/// one-to-one chat of the user.
bool names_user(const keyed::description& of, const keyed::row_values& row,
                std::string_view uid);

/// Returns the `erasure_key` in a row that an earlier erasure has kept, or "".
std::string_view kept_hash_in(const keyed::description& of,
                              const keyed::row_values& row);

/// Returns a range that has all rows that name a user. It is the whole table,
/// unless only the column `content::uid` can name a user.
keyed::row_range rows_to_search(const keyed::description& of,
                                std::string_view uid);

/// Makes a range continue after `row`, which can also be only a key.
void continue_after(keyed::row_range& range, const keyed::row_values& row);

} // namespace jindou::storage
