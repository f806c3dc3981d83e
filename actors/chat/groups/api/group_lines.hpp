#pragma once

#include "messages/catalog/command.hpp"

#include <cstddef>
#include <cstdint>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The messages with which the system account tells the members of a group
/// about a change. Pure.
namespace jindou::actors::http {

/// In a larger group, members come and go so often that lines would hide the
/// conversation.
constexpr std::size_t line_members_max = 200;

/// A kind of line.
struct line_action {
  /// The same as in the webhook `channel.changed`.
  std::string_view name;
  /// For clients that do not know the payload type.
  std::string_view content;
};

namespace line_actions {
constexpr line_action created{"created", "The group was created"};
constexpr line_action added{"members_added", "Members were added"};
constexpr line_action removed{"members_removed", "Members left the group"};
constexpr line_action renamed{"profile_changed", "The group was renamed"};
} // namespace line_actions

struct group_line {
  line_action action;
  /// Empty for the manager API.
  std::string operator_uid;
  std::vector<std::string> uids = {};
};

/// Returns the lines for `commands`, if they succeed in a group that has the
/// members `before`. Only those who really join or leave are named.
std::vector<group_line> member_lines(const std::set<std::string>& before,
                                     std::span<const command::any> commands);

/// Returns the JSON of a line. It has no names, because they can change or be
/// erased, and each client knows them.
std::string payload_of(const group_line& x);

/// A user's line is left out if it repeats one of this period. Units: ms.
constexpr std::uint64_t line_repeat_ms = 3'600'000;

/// True if one of `recent` has already said what `x` says. A line
/// that adds members is new after one that has removed them. So the last line
/// about a user never says that a member has left.
/// Shape: `recent` has the payloads of the group's last lines, oldest first.
bool repeats_line(const group_line& x,
                  std::span<const std::string_view> recent);

} // namespace jindou::actors::http
