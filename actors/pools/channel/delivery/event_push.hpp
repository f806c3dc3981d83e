#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/push.hpp"

#include <memory>

namespace jindou::actors {

/// Builds the push for an applied stream event (`event_put`). Returns null if
/// `record` is another command, was rejected, only restores a stream, or is
/// private while `with_private` is false. Pure.
std::shared_ptr<push_content>
event_push(byte_span record, const command::applied& done, bool with_private);

} // namespace jindou::actors
