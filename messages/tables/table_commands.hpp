#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>

/// The commands that change the rows of all feature tables. `feature_rows.hpp`
/// builds them from row structs. Both are rejected with `needs_upgrade` if the
/// group does not have the table, and with `invalid_argument` if the columns do
/// not match its declaration.
namespace jindou::command {

/// Adds a row, or replaces the row with its key. The result's `changed` is 0 if
/// the row was already there with the same values.
/// Errors: `too_large` if a text or the number of rows exceeds its limit.
/// `not_found` if the row belongs to a message that is gone.
struct table_put {
  /// A `keyed::table`.
  std::uint8_t table = 0;
  /// If bit `i` is set, an existing row keeps the value of its column `i`.
  std::uint32_t kept = 0;
  /// All columns, in the format of `keyed::encode_values`.
  byte_vector row;

  // Its rule also trims the log if it replaces a user's text.
  static constexpr traits declared{
    .code = op{25},
    .level = 3,
    .erased = erased::if_rejected,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.table).number(x.kept).value(x.row);
  }

  bool operator==(const table_put&) const = default;
};

/// Deletes the rows whose key begins with `prefix`. The result's `changed` is 1
/// if there were any.
struct table_drop {
  /// A `keyed::table`.
  std::uint8_t table = 0;
  /// At least the columns of the owner, in the same format.
  byte_vector prefix;

  static constexpr traits declared{
    .code = op{26},
    .level = 3,
    .erased = erased::always,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.table).value(x.prefix);
  }

  bool operator==(const table_drop&) const = default;
};

} // namespace jindou::command
