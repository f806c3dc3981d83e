#pragma once

#include "messages/log/commands/traits.hpp"

#include <string>

/// The commands for named values that belong to no user or channel.
namespace jindou::command {

/// Sets a named value of the control group (slot map, system accounts).
struct control_put {
  std::string name;
  std::string value;

  static constexpr traits declared{
    .code = op{11},
    .level = 1,
    .revokes = revokes::yes,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.name).value(x.value);
  }

  bool operator==(const control_put&) const = default;
};

/// Deletes a value that `control_put` has stored.
struct control_drop {
  std::string name;

  static constexpr traits declared{
    .code = op{24},
    .level = 2,
    .erased = erased::always,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.name(x.name);
  }

  bool operator==(const control_drop&) const = default;
};

} // namespace jindou::command
