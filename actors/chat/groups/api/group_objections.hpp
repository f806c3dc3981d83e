#pragma once

#include "actors/chat/groups/api/group_request.hpp"
#include "actors/http/api/api_error.hpp"

#include <optional>

namespace jindou::actors::http {

/// Returns the error with which a replica would reject the request because of
/// the kind or the state of the group, whatever its lists are. Pure.
std::optional<api_error> objection_of_group(const group_request& x,
                                            const member_facts& group);

} // namespace jindou::actors::http
