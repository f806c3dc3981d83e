#pragma once

#include "messages/chat/push/push_tables.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <string>

/// The commands for the registrations of push notifications.
namespace jindou::command {

/// Adds or renews a registration without options, in the Raft group of its
/// user. A new one beyond the limit replaces the oldest.
/// Errors: `too_large` beyond the changes of an hour, `invalid_argument` if a
///         text is too long.
struct push_put {
  keyed::push_registration_row row;

  // Its rule also trims the log if it replaces a text or a name.
  static constexpr traits declared{
    .code = op{50},
    .level = 4,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    keyed::push_registration_row::fields(x.row, f);
  }

  bool operator==(const push_put&) const = default;
};

/// As `push_put`, with options.
struct push_options_put {
  keyed::push_registration_row row;
  keyed::push_options options = {};

  static constexpr traits declared{
    .code = op{60},
    .level = 5,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    keyed::push_registration_row::fields(x.row, f);
    f.flag(x.options.updates).flag(x.options.expo);
    f.name(x.options.topic).name(x.options.page);
  }

  bool operator==(const push_options_put&) const = default;
};

/// Makes a user the owner of a token, in the Raft group of the token.
struct push_claim {
  keyed::push_owner_row row;

  // Its rule also trims the log if it replaces a text or a name.
  static constexpr traits declared{
    .code = op{51},
    .level = 4,
    .erased = erased::if_rejected,
    .revokes = revokes::no,
  };

  static void fields(auto& x, auto& f) {
    keyed::push_owner_row::fields(x.row, f);
  }

  bool operator==(const push_claim&) const = default;
};

/// Deletes a user's registration and the user's ownership of its token, as far
/// as this Raft group has them. A row that was registered after `until` stays.
/// The result's `changed` is 1 if it has deleted the registration.
struct push_drop {
  std::string id;
  std::string uid;
  /// Units: ms since 1970.
  std::uint64_t until = 0;

  static constexpr traits declared{
    .code = op{52},
    .level = 4,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.id).name(x.uid).number(x.until);
  }

  bool operator==(const push_drop&) const = default;
};

} // namespace jindou::command
