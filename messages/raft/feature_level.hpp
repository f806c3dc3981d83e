#pragma once

#include "messages/basics/bytes.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace jindou {

/// The feature level of a Raft group says which behaviour all of its replicas
/// use. It is replicated state, and only a log entry of the kind
/// `record::kind::feature_level` raises it. So replicas that run different
/// versions of the program still compute the same state. See
/// docs/adr/0009-feature-levels.md.
using feature_level = std::uint32_t;

/// The level of a new log, and the only level of release 0.2.0.
constexpr feature_level first_feature_level = 1;

/// The level of release 0.3.0. It adds the member list, snapshots, edits,
/// deletions and the erasure of users.
constexpr feature_level second_feature_level = 2;

/// The level of release 0.4.0. It adds the target level and the first feature
/// tables: the catch-up, profiles, user groups, marks and reactions.
constexpr feature_level third_feature_level = 3;

/// The level of release 0.5.0. It adds pending changes, blocks, reports, the
/// controls of user groups and push registrations.
constexpr feature_level fourth_feature_level = 4;

/// The level of release 0.6.0. It adds the holds of files, invitations and the
/// options of push registrations.
constexpr feature_level fifth_feature_level = 5;

/// The level of release 0.7.0. It adds pins, the archive, reminders, and roles
/// and rules in every group.
constexpr feature_level sixth_feature_level = 6;

/// The level of release 0.8.0. It adds threads, presses on cards, labels,
/// observers, frozen groups and the erasure of groups.
constexpr feature_level seventh_feature_level = 7;

/// The level of release 0.9.0. It adds the notes of tickets, alerts for
/// observers, and the versions of cards.
constexpr feature_level eighth_feature_level = 8;

/// The level of release 0.10.0. It adds final messages, the authors of changes,
/// and who may press the buttons of a card.
constexpr feature_level ninth_feature_level = 9;

/// The level of release 0.11.0. It adds public groups, polls, invitation links
/// and the expiry of messages.
constexpr feature_level tenth_feature_level = 10;

/// The level of release 0.12.0.
constexpr feature_level eleventh_feature_level = 11;

/// The highest level that this program knows. A feature asks for its own level
/// and never for this one, which rises after each release.
constexpr feature_level newest_feature_level = eleventh_feature_level;

/// The lowest level at which a node serves, which is that of the last release.
/// So only the rules of `apply` and the readers of stored data know lower ones.
/// Raise it after each release, and delete the checks that `tests/tidy` names.
constexpr feature_level oldest_served_level = tenth_feature_level;

/// The release that has `oldest_served_level`.
constexpr const char* oldest_served_release = "0.11.0";

/// Returns the sentences that tell an operator why the node stops at `level`,
/// which is above `newest_feature_level`. There is no final full stop.
std::string unknown_level_text(feature_level level);

/// Returns the log record that raises a group to `level`. The Raft host fills
/// in the record's header.
byte_vector level_record(feature_level level);

/// Returns the level that the log record `rec` sets, if it is such a record.
/// Shape: `record::has_head(rec)` must be true.
std::optional<feature_level> level_in(byte_span rec);

} // namespace jindou
