#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/log/command_parts.hpp"
#include "messages/pools/push.hpp"

#include <memory>

namespace jindou::actors {

/// Makes the push of an applied `event_put`; null if nobody is to hear of it.
/// Pure.
std::shared_ptr<push_content> event_push(byte_span record,
                                         const command::applied& done);

} // namespace jindou::actors
