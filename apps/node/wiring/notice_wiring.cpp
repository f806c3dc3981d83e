// Connects the notices of changed chats to the rest of the node.

#include "apps/node/node_impl.hpp"

#include <utility>

namespace jindou::app {

void node::impl::start_notices() {
  if (config_->client_api.addr.empty())
    return;
  actors::notice_ports ports{
    sessions_,
    stats_,
    [of = channel_services_] { return of->next_id(); },
    wall_clock_ms,
    channel_services_->push,
    [to = change_router_](const auto& x) { to->on_push(x); }};
  notices_ = std::make_unique<actors::notice_service>(*port_, std::move(ports));
  change_router_->make_notices(notices_->listener());
}

} // namespace jindou::app
