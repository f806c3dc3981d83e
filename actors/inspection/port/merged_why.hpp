#pragma once

#include "actors/inspection/port/merged_table.hpp"

#include <optional>
#include <vector>

namespace jindou::actors::inspection {

/// Merges the responses to `why`. One node can prove that a message has
/// arrived, but only all nodes together can prove that it has not. `whole` is
/// false if `--node` has left out some members. Pure.
/// Shape: as for `merged`.
table merged_why(std::vector<node_answer> all, const request& asked,
                 bool whole);

/// If a node has accepted the message as noPersist, returns the request with
/// which the other nodes can find it in their traces. Pure.
std::optional<request> request_for_unstored(const std::vector<node_answer>& all,
                                            request asked);

} // namespace jindou::actors::inspection
