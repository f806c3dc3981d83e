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
  auto wrong = gateway_->reload_certificates();
  if (wrong.empty())
    spdlog::info("[node-reloaded] node has read its files again");
  else
    spdlog::error("[node-reload-failed] node keeps its certificate: {}", wrong);
}

} // namespace jindou::app
