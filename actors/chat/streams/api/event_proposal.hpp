#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/catalog/command.hpp"

#include <cstdint>

namespace jindou::actors::http {

/// Proposes a stream event in the order of its channel, and records it for the
/// shell commands `tap` and `slow`. `began_us` is the time on the steady clock
/// at which the work on the event began.
/// Errors: those of `node_call::propose_all`.
waiting<result<applied_list>> propose_event(http_call& call,
                                            const command::event_put& x,
                                            std::int64_t began_us);

} // namespace jindou::actors::http
