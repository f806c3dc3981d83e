#pragma once

#include "messages/raft/feature_level.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <array>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Tables of the store, their versions, and the SQL that a row needs.
namespace jindou::storage::schema {

/// "jdou": says that a file is ours. Written to disk, never change.
constexpr std::int64_t application_id = 0x6a646f75;

/// The store format of each feature level, from the first level on. A store
/// gets a format only when its level is in use, so that a downgrade is possible
/// until then. Therefore a group must not use a table or a column of a later
/// format than that of its level.
constexpr auto level_formats
  = std::to_array<std::int64_t>({6, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17});

static_assert(level_formats.size() == newest_feature_level,
              "each feature level needs a format that earlier releases reject");

/// Returns the store format that a feature level needs.
/// Shape: this program knows `level`.
constexpr std::int64_t format_of_level(feature_level level) {
  return level_formats.at(level - first_feature_level);
}

/// Returns the lowest feature level that a program must know to open a store of
/// this format. A start migrates the store only to the format of that level.
/// Shape: `format` is at most `version`.
constexpr feature_level level_of_format(std::int64_t format) {
  auto res = first_feature_level;
  while (format_of_level(res) < format)
    ++res;
  return res;
}

/// The newest store format. Earlier releases must not open such a store.
constexpr std::int64_t version = level_formats.back();

/// The format of release 0.2.0.
constexpr std::int64_t first_level_version = level_formats.front();

/// Turns a store of version `from` into one of `from` + 1.
struct migration {
  std::int64_t from;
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

/// Migrates the store of a running node to the format of `level`, inside the
/// caller's transaction. Does nothing if it has that format or a later one. The
/// format is read from the store, so the call can be repeated after a rollback.
/// Errors: as for `check_level`.
result<void> migrate_online(connection& db, feature_level level);

/// Checks that this program knows a feature level.
/// Errors: `fault::newer_schema`, which ends the process.
result<void> check_level(feature_level level);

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
  std::string index_sql = {};
  /// The version that brought the table.
  std::int64_t since = 1;
  /// So many stand in front of the `columns` of its row struct.
  int owner_columns = 0;
  /// Null unless it is a keyed table.
  const keyed::description* keyed = nullptr;
};

/// Returns all tables, including the feature tables.
std::vector<table> all_tables();

/// The size of an array that has an element for each table.
constexpr std::size_t tables_max = 256;

const shape& shape_of(table t);

/// Returns the name of the index that finds the rows of one user in a table
/// that channels own. Returns "" if the table has no such index.
std::string uid_index_name(const keyed::description& of);

/// Creates the tables from level 3 on that belong to a store's format, but that
/// the program which migrated the store did not have yet. All versions between
/// two releases share one format.
result<void> add_missing_tables(connection& db, std::int64_t format);

/// Makes of a table what version `to` brought: all, some columns, or nothing.
std::string change_sql(const shape& of, std::int64_t to);

/// Lets one connection read a store of version `found` as if it was migrated.
std::string views_sql(std::int64_t found);

/// Returns the names of all columns, with commas.
std::string column_names(table t);

std::string insert_sql(table t);

/// Deletes by the first `columns` columns of the key.
std::string drop_sql(connection& db, table t, std::size_t columns);

/// Deletes a range of the first column of the key.
std::string drop_range_sql(connection& db, table t);

} // namespace jindou::storage::schema
