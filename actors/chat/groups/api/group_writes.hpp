#pragma once

#include "actors/chat/groups/api/group_plan.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>

/// Carries out the plan for a group.
/// Errors: `errc::version_conflict` if another call has changed the group, so
///         that it needs a new plan. Otherwise those of the steps.
namespace jindou::actors::http {

/// Returns the entry with all steps. There is none for a plan that is too
/// large.
std::optional<command::group_put> entry_for_plan(const http_call& call,
                                                 const channel_key& group,
                                                 const group_state& before,
                                                 const group_plan& plan);

/// Proposes that entry, and returns the group right after it.
waiting<result<group_state>> write_at_once(http_call& call,
                                           command::group_put entry,
                                           const group_state& before,
                                           const group_plan& plan);

/// Writes one step after the other, and then reads the group.
waiting<result<group_state>> write_in_steps(http_call& call, channel_key group,
                                            const group_plan& plan);

} // namespace jindou::actors::http
