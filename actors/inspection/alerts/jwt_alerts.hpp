#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <cstddef>
#include <cstdint>
#include <string_view>
#include <vector>

/// The alert rules about the keys that verify JWTs. Pure.
namespace jindou::actors::inspection {

/// An entry of `member_profile::options` with this prefix describes the keys
/// that an option names. Earlier releases ignore such entries.
constexpr std::string_view jwt_keys_prefix = "keys of ";

/// Returns the entry for the keys of an option, such as `jwt.jwks-url`.
member_profile::option jwt_keys_entry(std::string_view option,
                                      std::size_t count, std::uint64_t digest);

/// Returns an alert for each option from which a running member has other keys
/// than this node. The field `what` is the name of the option.
std::vector<alert> differing_jwt_keys(const raft_snapshot& cluster);

/// Returns an alert if too many fetches of the key set have failed in a row.
std::vector<alert> failing_key_fetches(std::uint32_t failed);

} // namespace jindou::actors::inspection
