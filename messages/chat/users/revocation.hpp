#pragma once

#include "messages/catalog/command.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// A *revocation* is the time of a logout or an erasure. The user's JWTs from
/// an earlier second are invalid. It is a control value in the user's Raft
/// group, which every feature level can store:
///
///     revoked/KEY/TIME    for how many seconds it must be kept
///
/// KEY is `erasure_key`, so the name can outlast an erasure. TIME counts down,
/// so the first name with a KEY is the latest. No write replaces another one.
/// So neither a wrong clock nor the removal of an old value can undo a
/// revocation. Only an operator can lift one, if its time is in the future.
///
/// A restore loses the logouts since the backup. So it stores a revocation for
/// all users in each group. All of this file is pure.
namespace jindou {

constexpr std::string_view revocation_prefix = "revoked/";

/// The common beginning of the names of the revocations for all users. It has
/// the form of a KEY, but no user has such a short one.
constexpr std::string_view revocations_of_all = "revoked/00/";

/// By how much the clock of a token's signer may differ from that of the node.
constexpr std::chrono::seconds jwt_leeway{60};

/// Returns the common beginning of the names of a user's revocations.
std::string revocations_of(std::string_view uid);

/// Returns the command that revokes the user's tokens. `life_max` is the option
/// `jwt.life-max`. Units: `now_ms` in ms since 1970.
command::control_put revoke_tokens(std::string_view uid, std::int64_t now_ms,
                                   std::chrono::nanoseconds life_max);

/// Returns the command that revokes the tokens of all users of a Raft group, if
/// they were issued before `time_s`. Units: seconds since 1970.
command::control_put revoke_all_tokens(std::int64_t time_s);

/// True if a revocation rejects even the tokens that are issued at `now_ms`, by
/// more than clocks may differ. Units: `revoked_s` in seconds since 1970.
bool is_future_revocation(std::int64_t revoked_s, std::int64_t now_ms);

/// Returns the command that stores a copy of a revocation with the time
/// `now_ms`.
command::control_put moved_revocation(std::string_view name, std::string value,
                                      std::int64_t now_ms);

/// Returns the time in the name of a revocation. Units: seconds since 1970.
std::int64_t revoked_at(std::string_view name);

/// True if all tokens that a revocation affects have expired.
bool is_obsolete_revocation(std::string_view name, std::string_view value,
                            std::int64_t now_ms,
                            std::chrono::nanoseconds life_max);

} // namespace jindou
