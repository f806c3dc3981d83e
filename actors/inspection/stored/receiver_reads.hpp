#pragma once

#include "actors/inspection/trace_queries/why.hpp"
#include "actors/node_api/node_call.hpp"

#include <optional>
#include <string>

namespace jindou::actors::inspection {

/// Reads the membership, the ban and the positions of a user for `why`.
/// Errors: returns nullopt if a read fails.
waiting<std::optional<receiver_facts>> read_receiver(node_call& call,
                                                     const channel_key& channel,
                                                     const std::string& uid);

} // namespace jindou::actors::inspection
