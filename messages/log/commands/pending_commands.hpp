#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"
#include "messages/tables/pending_change_row.hpp"

#include <cstdint>
#include <string>

/// The commands for the rows of `keyed::pending_change_row`.
namespace jindou::command {

/// Asks the leader for a check. It follows a repair in the same proposal,
/// because a later call can have made that repair wrong on its way to the log.
struct pending_put {
  channel_key channel;
  std::string uid;
  keyed::pending_check check = keyed::pending_check::unlisted;

  static constexpr traits declared{
    .code = op{39},
    .level = 4,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.uid);
    f.up_to(x.check, keyed::pending_check::mute_copied);
  }

  bool operator==(const pending_put&) const = default;
};

/// Deletes the rows with the positions `first` to `last`.
struct pending_drop {
  std::uint64_t first = 0;
  std::uint64_t last = 0;

  static constexpr traits declared{
    .code = op{40},
    .level = 4,
    .revokes = revokes::no,
    .is_essential = true,
  };

  static void fields(auto& x, auto& f) {
    f.number(x.first).number(x.last);
  }

  bool operator==(const pending_drop&) const = default;
};

} // namespace jindou::command
