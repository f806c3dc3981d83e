#pragma once

#include "messages/raft/membership.hpp"
#include "storage/schema/replica_rows.hpp"
#include "storage/schema/schema.hpp"
#include "storage/state_change.hpp"

#include <string>
#include <type_traits>
#include <utility>

namespace jindou::storage {

/// Like `column_value`, but also for a field that its blob stores encoded.
template <class T>
value stored_value(const T& x) {
  if constexpr (requires { encode(x); })
    return encode(x);
  else
    return column_value(x);
}

/// Returns the operation that writes the row `x`. The `owner` values fill the
/// leading columns, which identify the replica or channel that owns the row.
template <class Row>
row_put put_of(const Row& x, const auto&... owner) {
  row_put res{Row::in, {}};
  res.columns.reserve(schema::shape_of(Row::in).columns.size());
  (res.columns.push_back(column_value(owner)), ...);
  Row::columns(x, [&](const column&, const auto& member) {
    res.columns.push_back(stored_value(member));
  });
  return res;
}

/// Describes the columns that `read_row` could not read. The fields for these
/// columns keep their previous values.
struct misread {
  /// Describes the first number that is out of range, for example `term is 0`.
  /// Empty if all numbers are valid.
  std::string number;
  /// True if a blob column could not be decoded.
  bool blob = false;
};

/// Reads the current result row of `from` into `to`.
/// Shape: the statement selects the columns of `schema::column_names`.
template <class Row>
misread read_row(const statement& from, Row& to) {
  misread res;
  auto next = schema::shape_of(Row::in).owner_columns;
  auto take = [&](auto decoded, auto& x) {
    if (decoded)
      x = std::move(*decoded);
    else
      res.blob = true;
  };
  auto ranged = [&]<class T>(const column& of, std::int64_t found, T& x) {
    auto bits = static_cast<std::uint64_t>(found);
    if (bits >= of.least && bits <= of.most)
      x = static_cast<T>(bits);
    else if (res.number.empty())
      res.number = std::string{of.name} + " is " + std::to_string(found);
  };
  Row::columns(to, [&]<class T>(const column& of, T& x) {
    auto i = next++;
    if constexpr (std::is_scalar_v<T>)
      ranged(of, from.integer(i), x);
    else if constexpr (std::is_same_v<T, std::string>)
      x = from.text(i);
    else if constexpr (std::is_same_v<T, byte_vector>)
      x = from.bytes(i);
    else if constexpr (std::is_same_v<T, raft::membership>)
      take(raft::decode_membership(from.blob(i)), x);
    else if constexpr (std::is_same_v<T, proposal_marks>)
      take(decode_marks(from.blob(i)), x);
    else
      take(decode_terms(from.blob(i)), x);
  });
  return res;
}

} // namespace jindou::storage
