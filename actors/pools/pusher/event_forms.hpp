#pragma once

#include "messages/pools/push.hpp"
#include "messages/wire/frame.hpp"

#include <string>
#include <string_view>

/// Writes a stream event in the form that one session expects. Pure.
namespace jindou::actors {

/// Returns the EVENT for the user `receiver`. Only in a one-to-one chat does it
/// depend on that user.
/// Shape: `x.event` has `parts`. The frame refers to `x` and to `buffer`.
wire::event_frame stream_event_for(const push_content& x,
                                   std::string_view receiver, bool v3_forms,
                                   std::string& buffer);

} // namespace jindou::actors
