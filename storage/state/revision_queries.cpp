#include "storage/state/revision_queries.hpp"

#include "storage/schema/columns.hpp"

#include <algorithm>

namespace jindou::storage {

namespace {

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

template <class Row>
statement& prepared_for(connection& db, std::optional<statement>& place,
                        const char* where) {
  if (!place)
    place.emplace(db, "SELECT " + schema::column_names(Row::in) + " FROM "
                        + schema::shape_of(Row::in).name + " WHERE " + where);
  return *place;
}

template <class Row>
result<std::optional<Row>> only_row_of(statement& query) {
  std::optional<Row> res;
  if (auto done = query.each([&] { read_row(query, res.emplace()); }); !done)
    return done.error();
  return res;
}

} // namespace

result<std::optional<revision_row>>
revision_queries::find(rep_t rep, chan_t chan_no, message_seq seq) {
  auto& query = prepared_for<revision_row>(*db_, find_, "k = ?1 AND seq = ?2");
  return only_row_of<revision_row>(query.bind(chan_key(rep, chan_no), seq));
}

result<std::optional<edit_request_row>>
revision_queries::request(rep_t rep, chan_t chan_no, message_seq seq,
                          std::string_view id) {
  auto& query = prepared_for<edit_request_row>(
    *db_, request_, "k = ?1 AND seq = ?2 AND request_id = ?3");
  return only_row_of<edit_request_row>(
    query.bind(chan_key(rep, chan_no), seq, id));
}

result<std::vector<revision_key>>
revision_queries::list(rep_t rep, const revision_range& x) {
  auto& query
    = lists_[static_cast<std::size_t>(x.by) * 2 + (x.descending ? 1U : 0U)];
  if (!query)
    query.emplace(*db_, revision_list_sql(x));
  constexpr auto end = revision_range::end;
  query->bind(x.of_one_channel() ? chan_key(rep, x.chan_no) : number(rep),
              std::min(x.first, end), std::min(x.last, end), x.only_deleted,
              std::min(x.limit, end));
  std::vector<revision_key> res;
  auto at
    = [&](int i) { return static_cast<std::uint64_t>(query->integer(i)); };
  auto done = query->each([&] {
    res.push_back(
      {static_cast<chan_t>(at(0) & chan_max), at(1), at(2), at(3), at(4) != 0});
  });
  if (!done)
    return done.error();
  return res;
}

} // namespace jindou::storage
