#pragma once

#include "messages/basics/try.hpp"
#include "messages/tables/rows.hpp"
#include "storage/chat/history/revision_rows.hpp"
#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string_view>
#include <vector>

namespace jindou::storage {

using keyed::row_range;
using keyed::row_values;
using keyed::rows_with;

/// Takes a row, and may move its values away. Returns false to end the scan.
using row_visitor = std::function<bool(row_values&)>;

/// All keyed tables of one replica. The virtual functions handle untyped rows,
/// so a new table needs no code here or in an implementation.
class keyed_tables {
public:
  virtual ~keyed_tables() = default;

  /// Visits the rows of a range in order.
  /// Shape: `visit` does not use the tables. If channel numbers own the rows,
  ///        the range has at least one fixed column.
  virtual result<void> scan(const row_range& x, const row_visitor& visit) = 0;

  /// False only if no name in `control` begins with `prefix`. It spares
  /// frequent reads the search for rare rows, such as those of erasures and
  /// logouts.
  virtual result<bool> may_have_controls(std::string_view /*prefix*/) {
    return true;
  }

  /// Adds a row, or replaces the row with its key.
  virtual void put_values(const keyed::description& into, row_values row) = 0;

  /// Deletes all rows whose key begins with `prefix`.
  /// Shape: for a revision, it is the whole key.
  virtual void drop_values(const keyed::description& from, row_values prefix)
    = 0;

  /// Lists edited and deleted messages, also in other orders than by key. A
  /// group at the first feature level has none.
  virtual result<std::vector<revision_key>> revisions(const revision_range& x)
    = 0;

  /// Returns the first `limit` rows of a range, without types.
  result<std::vector<row_values>> values(const row_range& x,
                                         std::size_t limit) {
    return collect<row_values>(x, limit,
                               [](row_values& row) { return std::move(row); });
  }

  template <class Row>
  result<std::optional<Row>> find(const auto&... key) {
    std::optional<Row> res;
    TRY(scan(keyed::row_with<Row>(key...), [&res](row_values& x) {
      res = keyed::take_row<Row>(x);
      return false;
    }));
    return res;
  }

  /// True if the key of any row begins with `prefix`.
  template <class Row>
  result<bool> has(const auto&... prefix) {
    auto res = false;
    TRY(scan(rows_with<Row>(prefix...), [&res](row_values&) {
      res = true;
      return false;
    }));
    return res;
  }

  /// Returns the first `limit` rows of a range. `As` can name a base of `Row`.
  template <class As = void, class Row, std::size_t Fixed>
  auto list(const keyed::range_of<Row, Fixed>& x,
            std::size_t limit = SIZE_MAX) {
    using item = std::conditional_t<std::is_void_v<As>, Row, As>;
    return collect<item>(x, limit, keyed::take_row<Row>);
  }

  template <class Row>
  void put(const Row& x) {
    put_values(keyed::description_of<Row>, keyed::values_of(x));
  }

  /// Deletes all rows whose key begins with `prefix`.
  template <class Row>
  void drop(const auto&... prefix) {
    drop_values(keyed::description_of<Row>, rows_with<Row>(prefix...).start);
  }

private:
  template <class Item>
  result<std::vector<Item>> collect(const row_range& x, std::size_t limit,
                                    auto convert) {
    std::vector<Item> res;
    auto add = [&](row_values& row) {
      res.push_back(convert(row));
      return res.size() < limit;
    };
    if (limit != 0)
      TRY(scan(x, add));
    return res;
  }
};

} // namespace jindou::storage
