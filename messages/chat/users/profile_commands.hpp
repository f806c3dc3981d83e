#pragma once

#include "messages/basics/ids.hpp"
#include "messages/log/commands/traits.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// The command that changes a profile. `by` is as in `social_commands.hpp`.
namespace jindou::command {

/// The fields of a profile that a command sets. The others stay as they are.
struct profile_change {
  std::optional<std::string> name = {};
  std::optional<std::string> logo = {};
  std::optional<std::string> extra = {};
  std::optional<bool> hide_presence = {};

  static void fields(auto& x, auto& f) {
    f.maybe(x.name).maybe(x.logo).maybe(x.extra).maybe(x.hide_presence);
  }

  bool operator==(const profile_change&) const = default;
};

/// Changes the profile of a user or a channel.
struct profile_put {
  channel_key channel;
  std::string by;
  profile_change change;
  /// If it is not 0, `change` has the claims of a JWT with this `iat`. See
  /// `changed_profile`.
  std::uint64_t claimed_at_s = 0;

  static constexpr traits declared{
    .code = op{28},
    .level = 3,
    .erased = erased::if_rejected,
    .revokes = revokes::yes,
  };

  static void fields(auto& x, auto& f) {
    f.channel(x.channel).name(x.by).number(x.claimed_at_s);
    profile_change::fields(x.change, f);
  }

  bool operator==(const profile_put&) const = default;
};

} // namespace jindou::command
