#pragma once

#include "actors/services/supervision/service_host.hpp"

#include <atomic>
#include <memory>
#include <string>
#include <utility>

namespace jindou::app {

/// Says what the shutdown of a node is waiting for. Any thread may use it, also
/// after the node is gone.
class shutdown_progress {
public:
  /// `what` is a literal that completes "waiting for".
  void wait_for(const char* what) {
    now_ = std::make_shared<const step>(step{what});
  }

  void wait_for_services(actors::service_reports all, actors::node_part part) {
    now_ = std::make_shared<const step>(
      step{"the services", std::move(all), part});
  }

  std::string awaited() const {
    using actors::service_state;
    const auto now = now_.load();
    std::string res = now->what;
    // They stop one after the other, and the last one first.
    if (now->services)
      for (const auto& x : now->services())
        if (x.row->needs == now->part && x.state != service_state::off
            && x.state != service_state::stopped)
          res = "the service " + std::string{x.row->name};
    return res;
  }

private:
  struct step {
    const char* what;
    actors::service_reports services = {};
    actors::node_part part = {};
  };

  std::atomic<std::shared_ptr<const step>> now_{
    std::make_shared<const step>(step{"its first step"})};
};

} // namespace jindou::app
