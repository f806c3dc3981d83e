#pragma once

#include "actors/http/webhooks/hook.hpp"
#include "actors/user/veto.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

namespace jindou::actors::webhooks {

/// `msg.veto`: one request for the SENDs that a user has in a row, never
/// repeated. `post` is called from any thread and responds in one.
veto_fun make_veto(shared_options config, metrics_ptr stats, post_fun post);

} // namespace jindou::actors::webhooks
