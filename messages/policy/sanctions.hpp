#pragma once

#include <cstdint>

/// Decides what becomes of a sanction, and what it prevents. A sanction holds
/// until somebody with the right undoes it. Pure.
namespace jindou::policy {

/// The first two concern a user everywhere, and the others in one group.
enum class sanction : std::uint8_t {
  ban,
  mute,
  silence,
  bar,
  removal,
  decline
};

/// What can happen to a user who has a sanction.
enum class occasion : std::uint8_t {
  erasure,
  /// An erasure with `keep_ban: 0`.
  erasure_without_bans,
  /// Somebody else makes the user a member or an observer.
  addition,
  /// The user enters by a link.
  own_entry,
  /// The group sees the user's current name and picture.
  showing_profile,
  undo_by_administrator,
  undo_by_back_end,
};

enum class sanction_effect : std::uint8_t {
  /// The occasion takes place, and the sanction stays.
  holds,
  /// The occasion does not take place.
  prevents,
  ends,
};

struct imposed_sanction {
  sanction kind = sanction::ban;
  /// False if a user has imposed it, or if its author is not stored.
  bool by_back_end = false;

  bool operator==(const imposed_sanction&) const = default;
};

/// The replicas apply this rule, so a change must wait for a feature level.
sanction_effect effect_on(imposed_sanction x, occasion when);

inline bool prevents(imposed_sanction x, occasion when) {
  return effect_on(x, when) == sanction_effect::prevents;
}

inline bool outlasts_erasure(sanction x, bool keeps_bans) {
  const auto when
    = keeps_bans ? occasion::erasure : occasion::erasure_without_bans;
  return effect_on({x}, when) == sanction_effect::holds;
}

} // namespace jindou::policy
