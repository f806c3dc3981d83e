#pragma once

#include "storage/sqlite.hpp"

#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Tables of the store, their versions, and the SQL that a row needs.
namespace jindou::storage::schema {

/// "jdou": says that a file is ours. Written to disk, never change.
constexpr std::int64_t application_id = 0x6a646f75;

/// The newest store format, which new stores have. Earlier releases must not
/// open such a store.
constexpr std::int64_t version = 8;

/// The format of release 0.2.0. A start migrates an old store only this far, so
/// that a downgrade is possible until the feature level is raised. Therefore a
/// table, column or command of a later format must not be used by a group at
/// the first feature level.
constexpr std::int64_t first_level_version = 6;

/// Returns the format to which a start migrates a store of the format `found`.
/// Only a store that release 0.2.0 can still open stays below the newest one.
constexpr std::int64_t format_after_start(std::int64_t found) {
  return found != 0 && found <= first_level_version ? first_level_version
                                                    : version;
}

/// Turns a store of version `from` into one of `from` + 1.
struct migration {
  std::int64_t from;
  /// The log may have the commands up to this code from then on.
  unsigned last_op;
  /// Runs when the new tables and columns are there.
  std::string_view sql = {};
};

std::span<const migration> migrations();

/// What kind of file was opened. A file without content is of version 0.
/// Errors: `fault::foreign`, `fault::newer_schema`.
result<std::int64_t> check(connection& db);

/// Migrates a store from the format `from` to the format `to`, inside the
/// caller's transaction.
result<void> migrate(connection& db, std::int64_t from,
                     std::int64_t to = version);

/// Migrates the store of a running node to the newest format, inside the
/// caller's transaction. Does nothing if it has that format. The format is read
/// from the store, so the call can be repeated after a rollback.
result<void> migrate_online(connection& db);

/// A column as SQL declares it; `since` as in `column`.
struct typed_column {
  std::string_view name;
  std::string_view type = "INTEGER";
  std::int64_t since = 1;
};

/// Name and columns of a table as the store writes them.
struct shape {
  std::string name;
  /// So many of the first columns are the primary key.
  std::size_t key_columns;
  std::vector<typed_column> columns;
  std::string_view index_sql = {};
  /// The version that brought the table.
  std::int64_t since = 1;
  /// So many stand in front of the `columns` of its row struct.
  int owner_columns = 0;
};

constexpr std::size_t table_count = 22;

const shape& shape_of(table t);

/// Makes of a table what version `to` brought: all, some columns, or nothing.
std::string change_sql(const shape& of, std::int64_t to);

/// Lets one connection read a store of version `found` as if it was migrated.
std::string views_sql(std::int64_t found);

/// Returns the names of all columns, with commas.
std::string column_names(table t);

std::string insert_sql(table t);

/// Deletes by the first `columns` columns of the key.
std::string drop_sql(table t, std::size_t columns);

/// Deletes a range of the first column of the key.
std::string drop_range_sql(table t);

} // namespace jindou::storage::schema
