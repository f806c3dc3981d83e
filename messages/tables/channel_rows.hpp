#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"
#include "messages/tables/rows.hpp"

#include <optional>
#include <utility>
#include <vector>

namespace jindou::keyed {

/// The rows that one channel has in the tables with `cached_by_channel`.
struct channel_rows {
  /// Returns the rows of one table, in the order of their keys.
  template <class Row>
  std::vector<Row> all() const {
    static_assert(Row::declared.cached_by_channel,
                  "the table must declare cached_by_channel");
    std::vector<Row> res;
    for (const auto& [in, row] : values)
      if (in == Row::declared.id) {
        auto copy = row;
        res.push_back(take_row<Row>(copy));
      }
    return res;
  }

  /// Returns the row of a table whose whole key is the channel.
  template <class Row>
  std::optional<Row> one() const {
    static_assert(Row::declared.key_columns == 2, "use `all` for this table");
    auto found = all<Row>();
    if (found.empty())
      return std::nullopt;
    return std::move(found.front());
  }

  std::vector<std::pair<table, row_values>> values;
};

/// If a log entry can change a table with `cached_by_channel`, returns the
/// channel that owns the rows.
std::optional<channel_key> channel_of_cached_rows(byte_span entry);

} // namespace jindou::keyed
