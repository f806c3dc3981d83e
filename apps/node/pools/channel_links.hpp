#pragma once

#include "actors/channel/change_router.hpp"
#include "actors/presence/online_users.hpp"
#include "actors/system_accounts.hpp"
#include "apps/node/start/start_error.hpp"
#include "cluster/link/transport_port.hpp"

#include <functional>
#include <memory>

/// How channels hear of what is written elsewhere.
namespace jindou::app {

/// Subscribes to the pushes of other nodes; returns `channel_services::relay`.
std::function<void(const remote_push&)>
link_pushes(cluster::link::transport_port& peers,
            const std::shared_ptr<actors::change_router>& news,
            const actors::online_users& online, metrics_ptr stats);

/// Reads the system accounts as they are applied here, which needs no leader,
/// and has them follow the applier. A group that cannot be read has none.
result<void, start_error>
follow_system_accounts(const std::shared_ptr<actors::system_accounts>& accounts,
                       actors::change_router& news, const slot_map& slots);

} // namespace jindou::app
