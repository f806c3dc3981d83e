#pragma once

#include "messages/basics/ids.hpp"
#include "messages/tables/declaration.hpp"

#include <optional>
#include <utility>
#include <vector>

/// Converts between row structs and the untyped form in which the store handles
/// the rows of all keyed tables. A key with wrong types does not compile.
namespace jindou::keyed {

/// The first columns of a row: all of them, its key, or a prefix of its key.
/// They compare in the same order as in SQLite.
using row_values = std::vector<value>;

inline bool starts_with(std::span<const value> x,
                        std::span<const value> prefix) {
  return x.size() >= prefix.size()
         && std::equal(prefix.begin(), prefix.end(), x.begin());
}

template <class Row>
row_values values_of(const Row& x) {
  row_values res;
  res.reserve(description_of<Row>.column_count);
  Row::columns(x, [&res](const column&, const auto& field) {
    res.push_back(column_value(field));
  });
  return res;
}

/// Moves the values into a row struct. A number beyond its range reads 0.
/// Shape: `from` is a whole row of that table.
template <class Row>
Row take_row(row_values& from) {
  Row res;
  auto next = from.begin();
  Row::columns(res, [&next]<class T>(const column& of, T& field) {
    auto& x = *next++;
    if constexpr (type_of_column<T> == column_type::integer) {
      const auto bits = static_cast<std::uint64_t>(std::get<std::int64_t>(x));
      if (bits >= of.least && bits <= of.most)
        field = static_cast<T>(bits);
    } else {
      field = std::move(std::get<T>(x));
    }
  });
  return res;
}

/// Returns the index of the column that stores a field.
template <class Row, class T>
std::size_t column_index(T Row::* member) {
  const Row row{};
  std::size_t res = 0;
  auto found = false;
  Row::columns(row, [&](const column&, const auto& field) {
    found = found || static_cast<const void*>(&field) == &(row.*member);
    res += found ? 0 : 1;
  });
  return res;
}

/// Selects rows of one table, in the order of their keys.
struct row_range {
  /// Selects only the rows that have this value in a column.
  struct condition {
    std::size_t column = 0;
    value equals;
  };

  const description* of = nullptr;
  /// The range begins at this key. It is a whole key, or has `fixed` columns.
  row_values start = {};
  /// All rows of the range have the first so many values of `start`.
  std::size_t fixed = 0;
  /// True if the row with the key `start` is left out.
  bool skips_start = false;
  std::optional<condition> only = {};

  std::span<const value> prefix() const {
    return std::span{start}.first(fixed);
  }

  /// Extends `start` to the lowest key that begins with it.
  void complete_start() {
    for (auto i = start.size(); i < of->key_columns; ++i)
      if (const auto type = of->columns()[i].type; type == column_type::integer)
        start.emplace_back(std::int64_t{INT64_MIN});
      else if (type == column_type::text)
        start.emplace_back(std::string{});
      else
        start.emplace_back(byte_vector{});
  }

  /// Shape: the row begins with `prefix()`, and is not before `start`.
  bool selects(const row_values& row) const {
    return !(skips_start && starts_with(row, start))
           && (!only || row[only->column] == only->equals);
  }
};

/// Returns the index after the key columns that `Parts` fill from the index
/// `first` on. A `channel_key` fills two. Returns more than the size of the key
/// if the types do not match.
template <class Row, class... Parts>
constexpr std::size_t end_of_key_parts(std::size_t first) {
  const auto& of = description_of<Row>;
  [[maybe_unused]] auto add = [&](column_type x) {
    const auto fits = first < of.key_columns && of.columns()[first].type == x;
    first = fits ? first + 1 : of.key_columns + 1;
  };
  ((std::is_same_v<Parts, channel_key>
      ? (add(column_type::integer), add(column_type::text))
      : add(type_of_column<Parts>)),
   ...);
  return first;
}

template <class Part>
void append_key_part(row_values& to, const Part& x) {
  if constexpr (std::is_same_v<Part, channel_key>) {
    to.push_back(column_value(x.type));
    to.push_back(column_value(x.id));
  } else {
    to.push_back(column_value(x));
  }
}

/// A range of the table of `Row`, with `Fixed` equal columns. `rows_with` makes
/// one, and each of these functions narrows it.
template <class Row, std::size_t Fixed>
struct range_of : row_range {
  /// Begins at the row whose key continues with `rest`.
  template <class... Parts>
  range_of from(const Parts&... rest) && {
    static_assert(end_of_key_parts<Row, Parts...>(Fixed)
                    == Row::declared.key_columns,
                  "the arguments must be the rest of the key");
    (append_key_part(start, rest), ...);
    return std::move(*this);
  }

  /// Begins after that row.
  range_of after(const auto&... rest) && {
    skips_start = true;
    return std::move(*this).from(rest...);
  }

  template <class T>
  range_of where(T Row::* member, const std::type_identity_t<T>& x) && {
    only = {column_index(member), column_value(x)};
    return std::move(*this);
  }
};

/// Selects the rows whose key begins with `prefix`.
template <class Row, class... Parts>
auto rows_with(const Parts&... prefix) {
  constexpr auto fixed = end_of_key_parts<Row, Parts...>(0);
  static_assert(fixed <= Row::declared.key_columns,
                "the arguments must be the beginning of the key");
  range_of<Row, fixed> res{{.of = &description_of<Row>, .fixed = fixed}};
  res.start.reserve(Row::declared.key_columns);
  (append_key_part(res.start, prefix), ...);
  return res;
}

/// Selects the row with a key.
template <class Row>
range_of<Row, Row::declared.key_columns> row_with(const auto&... key) {
  return rows_with<Row>(key...);
}

} // namespace jindou::keyed
