#pragma once

#include "messages/chat/groups/fetch_sanctions.hpp"
#include "storage/state/state.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Reads the sanctions of users in a group, also those that an erasure has
/// kept. The rules of `apply` and the queries share it.
namespace jindou::storage {

/// The control value with the time at which the Raft group got level 11. It is
/// missing if nobody had left a channel by then.
constexpr std::string_view noted_leaves_name = "noted_leaves_since";

/// Returns the user's bar. It has no effect on a member or an observer, who can
/// have one only until its second step, or from before level 11.
result<std::optional<policy::imposed_sanction>>
bar_of(state& in, const channel_key& group, std::string_view uid);

/// True if only the back end may end the silence of a user.
/// Shape: the user is on the deny list, and the Raft group has level 6.
result<bool> is_silenced_by_back_end(state& in, const channel_key& group,
                                     std::string_view uid, bool is_user_group);

/// True if a removal by name keeps the user from joining the group.
/// Shape: the Raft group has feature level 4.
result<bool> has_removal(state& in, const channel_key& group,
                         const std::string& uid);

/// True if the memberships show a removal, which can have left no other row:
/// one by a reset, from a group without roles, or beyond the limit of the rows.
/// Shape: the Raft group has feature level 10, and the user is no member.
result<bool> has_unnamed_removal(state& in, const channel_key& group,
                                 const std::string& uid);

/// Returns the removal or else the decline of a user, which keeps the user from
/// the links. Shape: as above. Units: `now` in ms since 1970.
result<std::optional<policy::imposed_sanction>>
exclusion_of(state& in, const channel_key& group, const std::string& uid,
             std::uint64_t now);

/// False unless the channel is a group that has a bar or a silence.
result<bool> has_sanctions(state& in, const channel_row& of);

/// Returns the bars and the silences that have an effect on `uids`.
result<std::vector<sanctioned_user>>
sanctions_among(state& in, const channel_key& group,
                std::span<const std::string> uids);

result<std::vector<sanctioned_user>> view_of(const fetch_sanctions& what,
                                             state& of);

} // namespace jindou::storage
