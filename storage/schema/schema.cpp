#include "storage/schema/schema.hpp"

#include "messages/basics/assert.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "messages/scheduling/run_progress.hpp"
#include "storage/chat/history/revision_rows.hpp"
#include "storage/schema/columns.hpp"
#include "storage/schema/log_tables.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/row_journal/row_entries.hpp"

#include <array>

namespace jindou::storage::schema {

namespace {

constexpr std::array all_migrations{
  migration{0},
  // Rows of duplicates know the sender, which earlier programs would take for
  // damage. Both formats are read.
  migration{1},
  // Commands alone.
  migration{2},
  // Records of format 2; who sent last to a channel. Who sent what is there
  // already is looked up when somebody asks: a start does not read it all.
  migration{3, "INSERT INTO store_meta(name, value) "
               "SELECT 'unnoted_to', coalesce(max(pos), 0) FROM log;"},
  // Numbers of proposals, the duplicate window and resets of lists as state.
  // Events of messages; messages of another server; retention.
  migration{4},
  // Which messages have expired; `count_tombstones` fills that in.
  // Rows of the log that wait to be erased.
  migration{5},
  // Feature level 2: member lists and snapshots. This step runs while the node
  // serves requests, so it must be quick.
  migration{6},
  // Edits, deletions and the erasure of users. It belongs to feature level 2.
  migration{7},
  // Feature level 3. This step also runs while the node serves requests.
  migration{8},
  // Feature level 4. This step also runs while the node serves requests.
  migration{9},
  // Feature level 5. This step also runs while the node serves requests.
  migration{10},
  // Feature level 6. This step also runs while the node serves requests.
  migration{11},
  // Feature level 7. This step also runs while the node serves requests.
  migration{12},
  // Feature level 8. This step also runs while the node serves requests.
  migration{13},
  // Feature level 9. This step also runs while the node serves requests.
  migration{14},
  // Feature level 10. This step also runs while the node serves requests.
  migration{15},
  // Feature level 11. This step also runs while the node serves requests.
  migration{16, log_view_sql},
};

static_assert(std::ssize(all_migrations) == version);

/// In the order of `value`.
constexpr std::array sql_types{"INTEGER", "TEXT", "BLOB"};

/// Adds the columns of a row to those that say whose it is.
template <class Row>
shape with(shape res) {
  res.owner_columns = static_cast<int>(res.columns.size());
  const Row row{};
  Row::columns(row, [&](const column& x, const auto& member) {
    JINDOU_ASSERT(x.since <= version);
    res.columns.push_back(
      {x.name, sql_types[stored_value(member).index()], x.since});
  });
  return res;
}

/// `since` is the format that brought the table.
shape keyed_shape(const keyed::description& of, std::int64_t since = 1,
                  std::string index_sql = {}) {
  shape res{
    std::string{of.name}, of.key_columns, {}, std::move(index_sql), since};
  res.keyed = &of;
  if (replica_shift(of) == 0) {
    res.columns.push_back({"rep"});
    ++res.key_columns;
  }
  for (const auto& x : of.columns())
    res.columns.push_back(
      {x.name, sql_types[static_cast<std::size_t>(x.type)], x.since});
  if (auto index = uid_index_name(of); !index.empty())
    res.index_sql
      = "CREATE INDEX " + index + " ON " + res.name + "(rep, "
        + std::string{of.columns()[of.first_with(content::uid)].name} + ");";
  return res;
}

constexpr auto replica_index
  = "CREATE UNIQUE INDEX replica_one ON replica(grp) WHERE state IN (1,4);";
constexpr auto channel_index
  = "CREATE UNIQUE INDEX channel_key ON channel(rep, type, id);";
// One index for each order of `revision_range`. `k >> 26` is the replica.
constexpr auto revision_indexes
  = "CREATE INDEX revision_of_channel ON revision(k, change);"
    "CREATE INDEX revision_change ON revision(k >> 26, change);"
    "CREATE INDEX revision_entry ON revision(k >> 26, entry);";

/// In the order of `table`.
std::vector<shape> all_shapes() {
  using keyed::description_of;
  std::vector<shape> res{
    {"log", 1, {{"pos"}, {"rec", "BLOB"}}},
    {"ix", 1, {{"k"}, {"b", "BLOB"}}},
    {"head", 1, {{"k"}, {"b", "BLOB"}}},
    {"journal", 1, {{"k"}, {"b", "BLOB"}}},
    {"dedupe", 1, {{"k"}, {"b", "BLOB"}}},
    with<replica_row>({"replica", 1, {}, replica_index}),
    with<cut_row>({"cut", 1, {}}),
    {"store_meta", 1, {{"name", "TEXT"}, {"value", "ANY"}}},
    with<channel_row>({"channel", 1, {{"k"}, {"rep"}}, channel_index}),
    keyed_shape(description_of<member_row>),
    keyed_shape(description_of<stream_row>),
    keyed_shape(description_of<user_row>),
    keyed_shape(description_of<device_row>),
    keyed_shape(description_of<conversation_row>),
    keyed_shape(description_of<control_row>),
    with<event_to_keep>({"quarantine", 1, {{"no"}}}),
    with<last_sent>({"sender", 2, {{"k"}, {"uid", "TEXT"}}, "", 4}),
    keyed_shape(description_of<moved_row>, 5),
    keyed_shape(description_of<expired_row>, 6),
    {"erasure", 1, {{"k"}, {"b", "BLOB"}}, "", 6},
    keyed_shape(description_of<revision_row>, 8, revision_indexes),
    keyed_shape(description_of<edit_request_row>, 8),
  };
  for (const auto* x : keyed::all_feature_tables())
    res.push_back(keyed_shape(*x, format_of_level(x->level)));
  JINDOU_ASSERT(res.size() <= static_cast<std::size_t>(table::row_journal));
  res.push_back({"row_journal",
                 1,
                 {{"k"}, {"after_index"}, {"b", "BLOB"}},
                 "",
                 format_of_level(ninth_feature_level)});
  return res;
}

const std::vector<shape>& shapes() {
  // Never destroyed: a thread may still write while the process ends.
  static const auto& all = *new auto(all_shapes());
  return all;
}

std::string first_names(const shape& of, std::size_t n) {
  std::string res;
  for (auto& x : std::span{of.columns}.first(n))
    res.append(res.empty() ? "" : ", ").append(x.name);
  return res;
}

std::string declared(const typed_column& x) {
  return std::string{x.name}.append(" ").append(x.type);
}

/// Later columns are added by their migrations, in a new store as in an old
/// one.
std::string create_sql(const shape& of) {
  auto single = of.key_columns == 1;
  auto res = "CREATE TABLE " + of.name + "(" + declared(of.columns[0])
             + (single ? " PRIMARY KEY" : " NOT NULL");
  for (auto& x : std::span{of.columns}.subspan(1))
    if (x.since <= of.since)
      res.append(", ").append(declared(x)).append(" NOT NULL");
  if (!single)
    res += ", PRIMARY KEY(" + first_names(of, of.key_columns) + ")";
  auto rowid = single && of.columns[0].type == "INTEGER";
  res += rowid ? ") STRICT;" : ") STRICT, WITHOUT ROWID;";
  return res.append(of.index_sql);
}

/// Unlike REPLACE, an update leaves the index by uid alone. The rows of one
/// compaction step have their places all over that index.
std::string update_clause(const shape& of) {
  std::string res;
  for (const auto& x : std::span{of.columns}.subspan(of.key_columns))
    res.append(res.empty() ? " ON CONFLICT DO UPDATE SET " : ", ")
      .append(x.name)
      .append(" = excluded.")
      .append(x.name);
  return res;
}

const char* default_of(const typed_column& x) {
  if (x.type == "TEXT")
    return "''";
  return x.type == "BLOB" ? "x''" : "0";
}

std::string delete_from_sql(connection& db, table t) {
  return "DELETE FROM "
         + (t == table::log ? log_row_table(db) : shape_of(t).name);
}

} // namespace

std::span<const migration> migrations() {
  return all_migrations;
}

result<std::int64_t> check(connection& db) {
  auto app = db.number("PRAGMA application_id");
  if (!app)
    return app.error();
  auto found = db.number("PRAGMA user_version");
  if (!found)
    return found.error();
  auto objects = db.number("SELECT count(*) FROM sqlite_master");
  if (!objects)
    return objects.error();
  auto empty = *app == 0 && *found == 0 && *objects == 0;
  if (!empty && *app != application_id)
    return error{fault::foreign, 0, 0, "the file belongs to another program"};
  if (*found < 0 || *found > version)
    return error{fault::newer_schema, 0, 0,
                 "schema " + std::to_string(*found)
                   + ", but this version supports up to "
                   + std::to_string(version)};
  return *found;
}

result<void> migrate(connection& db, std::int64_t from, std::int64_t to) {
  for (auto& step : all_migrations) {
    if (step.from < from || step.from >= to)
      continue;
    std::string sql;
    for (const auto& x : shapes())
      sql += change_sql(x, step.from + 1);
    if (auto done = db.run(sql.append(step.sql)); !done)
      return done;
  }
  return db.run("PRAGMA application_id=" + std::to_string(application_id)
                + ";PRAGMA user_version=" + std::to_string(to));
}

result<void> migrate_online(connection& db, feature_level level) {
  if (auto known = check_level(level); !known)
    return known;
  auto found = db.number("PRAGMA user_version");
  if (!found)
    return found.error();
  if (level <= level_of_format(*found))
    return {};
  // The statements and the sync of a migration can take minutes.
  scheduling::exempt_this_run();
  return migrate(db, *found, format_of_level(level));
}

result<void> check_level(feature_level level) {
  if (level <= newest_feature_level)
    return {};
  return error{fault::newer_schema, 0, 0, unknown_level_text(level)};
}

std::vector<table> all_tables() {
  std::vector<table> res;
  while (res.size() + 1 < shapes().size())
    res.push_back(static_cast<table>(res.size()));
  res.push_back(table::row_journal);
  return res;
}

const shape& shape_of(table t) {
  return t == table::row_journal ? shapes().back()
                                 : shapes()[static_cast<std::size_t>(t)];
}

std::string uid_index_name(const keyed::description& of) {
  using keyed::owner;
  if ((of.owned_by != owner::channel && of.owned_by != owner::group)
      || !of.has(content::uid))
    return {};
  return std::string{of.name} + "_of_user";
}

result<void> add_missing_tables(connection& db, std::int64_t format) {
  const auto first = static_cast<std::size_t>(keyed::feature_table(0));
  for (const auto& of : std::span{shapes()}.subspan(first)) {
    auto found = db.number("SELECT count(*) FROM sqlite_master WHERE name = '"
                           + of.name + "'");
    if (!found)
      return found.error();
    if (*found == 0 && of.since <= format)
      if (auto done = db.run(create_sql(of)); !done)
        return done;
  }
  return {};
}

std::string change_sql(const shape& of, std::int64_t to) {
  if (to == of.since)
    return create_sql(of);
  std::string res;
  for (auto& x : of.columns)
    if (to > of.since && x.since == to)
      res += "ALTER TABLE " + of.name + " ADD COLUMN " + declared(x)
             + " NOT NULL DEFAULT " + default_of(x) + ";";
  return res;
}

std::string views_sql(std::int64_t found) {
  std::string res;
  for (const auto& of : shapes()) {
    std::string added;
    for (const auto& x : of.columns)
      if (of.since > found || x.since > found)
        added.append(", ").append(default_of(x)).append(" AS ").append(x.name);
    if (added.empty())
      continue;
    res += "CREATE TEMP VIEW " + of.name + " AS SELECT ";
    res += of.since > found ? "0" + added + " WHERE 0;"
                            : "*" + added + " FROM main." + of.name + ";";
  }
  return res;
}

std::string column_names(table t) {
  return first_names(shape_of(t), shape_of(t).columns.size());
}

std::string insert_sql(table t) {
  auto& s = shape_of(t);
  // Plain for the log: a position taken twice is a bug that must show.
  std::string res
    = t == table::log || is_journaled(t) ? "INSERT INTO " : "REPLACE INTO ";
  res += s.name + "(" + column_names(t) + ") VALUES(?";
  for (std::size_t i = 1; i < s.columns.size(); ++i)
    res += ",?";
  return res + ")" + (is_journaled(t) ? update_clause(s) : "");
}

/// With few columns of the key one statement drops many rows, in a flush that
/// all share: a list of a million members is noticed.
std::string drop_sql(connection& db, table t, std::size_t columns) {
  auto& s = shape_of(t);
  auto res = delete_from_sql(db, t);
  for (std::size_t i = 0; i < columns; ++i) {
    res += i == 0 ? " WHERE " : " AND ";
    res += s.columns[i].name;
    res += "=?";
  }
  return res;
}

std::string drop_range_sql(connection& db, table t) {
  auto& s = shape_of(t);
  return delete_from_sql(db, t) + " WHERE " + first_names(s, 1)
         + " BETWEEN ? AND ?";
}

} // namespace jindou::storage::schema
