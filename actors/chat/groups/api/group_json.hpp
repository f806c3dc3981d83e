#pragma once

#include "messages/chat/groups/fetch_group.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <optional>
#include <string>

/// The form in which the manager gets a whole group. Pure.
namespace jindou::actors::http {

/// Returns the version that callers see. It is 0 only if the group does not
/// exist.
std::uint64_t version_of_group(const group_state& x);

/// Returns the group with at most one page of its members.
std::string group_json(const channel_key& group, const group_state& x,
                       const option_values& options);

} // namespace jindou::actors::http
