#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/dialects.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/pools/push.hpp"

#include <memory>

namespace jindou::actors {

/// Builds the push for an applied stream event (`event_put`). Returns null if
/// `record` is another command, was rejected or only restores a stream. Without
/// `every_event_is_pushed`, it also returns null for a private event or an
/// empty delta. Pure.
std::shared_ptr<push_content>
event_push(byte_span record, const command::applied& done, dialect speaks);

} // namespace jindou::actors
