#pragma once

#include "messages/basics/errc.hpp"
#include "messages/catalog/feature_tables.hpp"
#include "messages/tables/fetch_rows.hpp"
#include "messages/tables/table_commands.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

/// Builds the commands and queries for feature tables, and checks their rows.
namespace jindou::keyed {

/// Encodes a number as u64, and a text as a u32 size and its bytes. The format
/// is written to disk, so it must never change.
byte_vector encode_values(std::span<const value> xs);

/// Decodes the first columns of a row. Returns nothing for other bytes.
std::optional<row_values> decode_values(const description& of, byte_span bytes);

/// Checks the first columns of a row against their limits.
/// Errors: `too_large` for a long text, `invalid_argument` for other values.
errc check_limits(const description& of, std::span<const value> xs);

/// Returns the owner of a row, which selects its Raft group.
/// Shape: `xs` has at least the columns of the owner.
data_owner owner_in(const description& of, std::span<const value> xs);

/// Returns the channel whose id is in the column `i` of a row.
channel_key channel_in(std::span<const value> row, std::size_t i);

template <class Row>
constexpr std::uint8_t number_of_table() {
  static_assert(is_feature_table<Row>, "add the table to feature_tables");
  static_assert(Row::declared.owned_by != owner::group,
                "only the rule of a command writes the rows of a Raft group");
  return static_cast<std::uint8_t>(Row::declared.id);
}

/// Returns the command that adds or replaces a row.
template <class Row>
command::table_put put_row(const Row& x) {
  return {number_of_table<Row>(), 0, encode_values(values_of(x))};
}

/// Makes `x` leave a field of an existing row as it is.
template <class Row, class T>
void keep_field(command::table_put& x, T Row::* member) {
  x.kept |= 1U << column_index(member);
}

/// Returns the command that deletes the rows whose key begins with `prefix`.
template <class Row, class... Parts>
command::table_drop drop_rows(const Parts&... prefix) {
  static_assert(end_of_key_parts<Row, Parts...>(0)
                  >= description_of<Row>.owner_columns(),
                "the arguments must name the owner");
  return {number_of_table<Row>(),
          encode_values(rows_with<Row>(prefix...).start)};
}

/// Returns the query for the first `limit` rows of a range. `rows_with` and
/// `row_with` make ranges.
template <class Row, std::size_t Fixed>
fetch_rows query_rows(range_of<Row, Fixed> range,
                      std::size_t limit = fetch_rows::rows_max) {
  static_assert(is_feature_table<Row>, "add the table to feature_tables");
  static_assert(Fixed >= description_of<Row>.owner_columns(),
                "the range must name the owner");
  return {std::move(range), limit, {}};
}

/// Converts the response to such a query.
template <class Row>
std::vector<Row> rows_as(std::vector<row_values> all) {
  std::vector<Row> res;
  res.reserve(all.size());
  for (auto& x : all)
    res.push_back(take_row<Row>(x));
  return res;
}

} // namespace jindou::keyed

namespace jindou::command {

/// Return the owner to whose Raft group a command must be proposed.
/// Shape: `put_row` or `drop_rows` has built the command.
data_owner owner_of(const table_put& x);
data_owner owner_of(const table_drop& x);

} // namespace jindou::command
