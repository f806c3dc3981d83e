#pragma once

#include "actors/http/api/json/json_body.hpp"

namespace jindou::actors::http {

/// Rejects a request that fills a field of the thread channels or the agent
/// groups of WuKongIM v3. jindou has neither, and the call would do something
/// else than its caller expects. Pure.
void need_no_left_out_field(json_fields& x);

} // namespace jindou::actors::http
