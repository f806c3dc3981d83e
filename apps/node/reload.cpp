// What a node takes over while it runs.

#include "configs/reload.hpp"

#include "apps/node/node_impl.hpp"
#include "apps/node/open_files.hpp"
#include "configs/logging.hpp"

#include <algorithm>

namespace jindou::app {

void node::impl::reload(const configs::options& fresh) {
  for (auto& x : configs::changes(*config_, fresh)) {
    if (x.live)
      spdlog::info("[option-changed] node takes over {} = {}, was {}", x.name,
                   x.after, x.before);
    else
      spdlog::warn("[option-needs-restart] node keeps {} = {} until it is "
                   "started again with {}",
                   x.name, x.before, x.after);
  }
  config_.replace(configs::taken_over(*config_, fresh));
  configs::change_levels(config_->log, config_->log_levels);
  gateway_->change_limits(gateway_limits_of());
  reload_certificates();
}

actors::gateway_limits node::impl::gateway_limits_of() const {
  auto& from = config_->gateway;
  auto per_ip = from.connections_per_ip_max;
  auto all
    = std::min<std::uint64_t>(from.connections_max, client_files(open_files_));
  return {all,
          per_ip == 0 ? all : per_ip,
          from.session_window,
          from.node_window,
          from.bulk_window,
          from.recv_bytes_max};
}

void node::impl::reload_certificates() {
  auto wrong = gateway_->reload_certificates();
  if (wrong.empty())
    spdlog::info("[node-reloaded] node has read its files again");
  else
    spdlog::error("[node-reload-failed] node keeps its certificate: {}", wrong);
}

} // namespace jindou::app
