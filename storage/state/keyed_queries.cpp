#include "storage/state/keyed_queries.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/try.hpp"
#include "storage/schema/schema.hpp"

#include <algorithm>
#include <string>

namespace jindou::storage {

namespace {

/// Returns the names of the columns from `first` to before `end`, with commas.
std::string names_of_columns(const keyed::description& of, std::size_t first,
                             std::size_t end) {
  std::string res;
  for (auto i = first; i < end; ++i)
    res.append(i == first ? "" : ", ").append(of.columns()[i].name);
  return res;
}

/// The parameters are the stored columns of `start`, then the value of `only`.
/// It selects the columns after the fixed ones.
std::string scan_sql(const row_range& x) {
  const auto& of = *x.of;
  const auto rest_of_key = names_of_columns(of, x.fixed, of.key_columns);
  auto res = "SELECT " + names_of_columns(of, x.fixed, of.column_count)
             + (x.fixed == of.column_count ? "1 FROM " : " FROM ")
             + std::string{of.name};
  // Without statistics, SQLite might prefer the primary key and read all rows.
  if (const auto index = schema::uid_index_name(of);
      !index.empty() && x.fixed == 0 && x.only
      && x.only->column == of.first_with(content::uid))
    res += " INDEXED BY " + index;
  res += replica_shift(of) == 0 ? " WHERE rep = ?" : " WHERE 1";
  for (const auto& column : of.columns().first(x.fixed))
    res.append(" AND ").append(column.name).append(" = ?");
  if (x.start.size() > x.fixed) {
    res += " AND (" + rest_of_key + (x.skips_start ? ") > (?" : ") >= (?");
    for (auto i = x.fixed + 1; i < of.key_columns; ++i)
      res += ", ?";
    res += ")";
  }
  if (x.only)
    res.append(" AND ").append(of.columns()[x.only->column].name).append("= ?");
  return rest_of_key.empty() ? res : res + " ORDER BY " + rest_of_key;
}

/// Ranges with the same number have the same `scan_sql`.
std::uint32_t form_of(const row_range& x) {
  const std::size_t bound = x.start.size() == x.fixed ? 0 : 1 + x.skips_start;
  return static_cast<std::uint32_t>(static_cast<std::size_t>(x.of->id) << 24
                                    | x.fixed << 16 | bound << 8
                                    | (x.only ? x.only->column + 1 : 0));
}

void read_column(const statement& from, int i, keyed::column_type type,
                 value& to) {
  if (type == keyed::column_type::integer)
    to = from.integer(i);
  else if (type == keyed::column_type::text)
    to.emplace<std::string>(from.text(i));
  else
    to = from.bytes(i);
}

std::int64_t with_replica(const keyed::description& of, rep_t rep,
                          const value& first) {
  return std::int64_t{rep} << replica_shift(of) | std::get<std::int64_t>(first);
}

std::string revision_list_sql(const revision_range& x) {
  using order = revision_range::order;
  std::string by = x.by == order::entry ? "entry" : "change";
  if (x.by == order::seq)
    by = "seq";
  // The indexes of the table use the same expression for the replica.
  return std::string{"SELECT k, seq, entry, change, deleted FROM revision "}
         + (x.of_one_channel() ? "WHERE k = ?1" : "WHERE k >> 26 = ?1")
         + " AND " + by + " BETWEEN ?2 AND ?3 AND deleted >= ?4 ORDER BY " + by
         + (x.descending ? " DESC" : "") + " LIMIT ?5";
}

} // namespace

row_values stored_columns(const keyed::description& of, rep_t rep,
                          row_values x) {
  if (replica_shift(of) == 0)
    x.insert(x.begin(), number(rep));
  else
    x.at(0) = with_replica(of, rep, x.at(0));
  return x;
}

statement& keyed_queries::bound_statement(rep_t rep, const row_range& x) {
  auto [place, is_new] = scans_.try_emplace(form_of(x));
  auto& res = place->second;
  if (is_new)
    res = statement{*db_, scan_sql(x)};
  const auto joined = replica_shift(*x.of) != 0;
  JINDOU_ASSERT(!joined || x.fixed > 0);
  int n = 1;
  res.bind_one(n, joined ? with_replica(*x.of, rep, x.start[0]) : number(rep));
  for (const auto& one : std::span{x.start}.subspan(joined ? 1 : 0))
    res.bind_one(++n, one);
  if (x.only)
    res.bind_one(++n, x.only->equals);
  return res;
}

result<void> keyed_queries::scan(rep_t rep, const row_range& x,
                                 const row_visitor& visit) {
  if (x.skips_start && x.start.size() == x.fixed)
    return {}; // the range has no other row
  auto& query = bound_statement(rep, x);
  const auto columns = x.of->columns();
  row_values row;
  do {
    TRY(there, query.step());
    if (!there)
      return {};
    row.resize(columns.size());
    std::ranges::copy(x.prefix(), row.begin());
    for (auto i = x.fixed; i < columns.size(); ++i)
      read_column(query, static_cast<int>(i - x.fixed), columns[i].type,
                  row[i]);
  } while (visit(row));
  query.reset();
  return {};
}

result<std::vector<revision_key>>
keyed_queries::revisions(rep_t rep, const revision_range& x) {
  auto& query = revision_lists_[static_cast<std::size_t>(x.by) * 2
                                + (x.descending ? 1U : 0U)];
  if (!query)
    query.emplace(*db_, revision_list_sql(x));
  constexpr auto end = revision_range::end;
  query->bind(x.of_one_channel() ? chan_key(rep, x.chan_no) : number(rep),
              std::min(x.first, end), std::min(x.last, end), x.only_deleted,
              std::min(x.limit, end));
  std::vector<revision_key> res;
  auto at
    = [&](int i) { return static_cast<std::uint64_t>(query->integer(i)); };
  TRY(query->each([&] {
    res.push_back(
      {static_cast<chan_t>(at(0) & chan_max), at(1), at(2), at(3), at(4) != 0});
  }));
  return res;
}

result<std::vector<keyed_queries::journal_row>>
keyed_queries::journal_rows(rep_t rep) {
  statement rows{*db_, "SELECT k - ?1, after_index, b FROM row_journal "
                       "WHERE k BETWEEN ?1 AND ?2 ORDER BY k"};
  rows.bind(serial_key(rep, 0), serial_key(rep, serial_max));
  std::vector<journal_row> res;
  TRY(rows.each([&] {
    res.push_back({static_cast<std::uint64_t>(rows.integer(0)),
                   static_cast<raft::log_index>(rows.integer(1)),
                   rows.bytes(2)});
  }));
  return res;
}

result<bool> keyed_queries::has_journal_to(rep_t rep, raft::log_index index) {
  statement oldest{*db_, "SELECT after_index < ?3 FROM row_journal "
                         "WHERE k BETWEEN ?1 AND ?2 ORDER BY k LIMIT 1"};
  TRY(
    found,
    oldest.bind(serial_key(rep, 0), serial_key(rep, serial_max), index).step());
  return found && oldest.integer(0) != 0;
}

} // namespace jindou::storage
