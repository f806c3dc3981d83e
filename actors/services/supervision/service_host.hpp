#pragma once

#include "actors/services/supervision/service.hpp"
#include "actors/services/supervision/service_handle.hpp"
#include "messages/actors.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <caf/fwd.hpp>

#include <chrono>
#include <memory>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Returns the status of all services, in the order of their table. Any thread
/// may call it, also after the node has stopped.
using service_reports = std::function<std::vector<service_report>()>;

/// Holds the actors of a node's services and their supervisor, and starts and
/// stops them in the order of `service_table`. One thread uses it.
class service_host {
public:
  using clock = std::chrono::steady_clock;

  /// Shape: `node` lives until all services have stopped.
  service_host(caf::actor_system& system, node_port& node,
               shared_options config, const metrics_ptr& stats);
  service_host(const service_host&) = delete;
  ~service_host();

  /// Spawns the actor of a service, unless its row says that this node does not
  /// run it. Each start makes a `Service` from its context and `args`.
  template <class Service, class... Args>
  service_handle<Service> add(service_id id, Args... args) {
    return service_handle<Service>{
      spawn(id, [... kept = std::move(args)](service_context& context) {
        return std::make_unique<Service>(context, kept...);
      })};
  }

  /// Starts the services that need `part`, one after the other. Responds when
  /// all of them are running.
  void start(node_part part, reply_ptr<void> done) const;

  /// Stops the services that need `part`, in the reverse order. Responds when
  /// their objects are destroyed and their blocking jobs have ended.
  void stop(node_part part, clock::time_point deadline,
            reply_ptr<void> done) const;

  /// Runs `service::settle`. Any thread may call it.
  void settle(service_id id, settle_goal goal,
              reply_ptr<settle_result> done) const;

  service_reports reports() const;

  /// Returns the time in the handlers of a service. It outlives the host.
  std::shared_ptr<const scheduling::busy_time>
  busy_time_of(service_id id) const {
    const auto& x = all_.at(static_cast<std::size_t>(id));
    return {x, &x->busy};
  }

private:
  service_status_ptr spawn(service_id id, service_factory make);
  std::vector<service_status_ptr> needing(node_part part) const;

  caf::actor_system& system_;
  node_port& node_;
  shared_options config_;
  supervisor_actor supervisor_;
  /// One for each row of the table.
  std::vector<service_status_ptr> all_;
  std::vector<service_actor> actors_;
};

} // namespace jindou::actors
