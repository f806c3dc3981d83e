#pragma once

#include "actors/chat/marks/service/mark_effects.hpp"
#include "actors/chat/marks/service/mark_queue.hpp"
#include "messages/metrics/metrics.hpp"

#include <span>
#include <string>
#include <vector>

/// The steps that /message/readed and the command `markRead` have in common.
namespace jindou::actors {

/// Returns the facts of this node's replicas without a read barrier. Returns
/// none if a replica has no read lease, or cannot be read.
waiting<std::vector<mark_facts>> read_local_facts(node_call& call,
                                                  fetch_mark_facts query);

/// Returns the log commands for the marks of a user, and counts the marks. Each
/// of the two rows is compared by itself, so a retry repairs a request that has
/// changed only one.
marks_by_group changes_of_marks(const node_call& call, const std::string& uid,
                                std::span<const asked_mark> marks,
                                std::span<const mark_facts> facts,
                                metrics& counters);

} // namespace jindou::actors
