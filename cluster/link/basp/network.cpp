#include "cluster/link/basp/network.hpp"

#include "cluster/link/basp/dialer.hpp"
#include "cluster/link/basp/transport_actor.hpp"

#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/io/middleman.hpp>
#include <caf/scoped_actor.hpp>

#include <algorithm>
#include <utility>

namespace jindou::cluster::link {

/// The configuration of the network's actor system. CAF's heartbeats stay
/// disabled because they abort handshakes that are in progress. Links have
/// their own heartbeats.
class network_config : public caf::actor_system_config {
public:
  explicit network_config(const network_options& x) {
    set("scheduler.policy", caf::atom("sharing"));
    set("scheduler.max-threads", std::size_t{1});
    set("scheduler.max-throughput", std::size_t{8});
    // Decode messages on the thread that reads them.
    set("middleman.workers", std::size_t{0});
    set("middleman.max-consecutive-reads", std::size_t{1});
    set("middleman.attach-utility-actors", true);
    // The identifier does not include the cluster id. The link handshake
    // compares cluster ids instead, so that both nodes can report a mismatch.
    set("middleman.app-identifiers", std::vector<std::string>{"jindou/link"});
    load<caf::io::middleman>();
    // CAF derives the id of an actor system from the machine, the process id,
    // and the number of ids that the process has generated. All three can be
    // equal in two containers, and CAF would then reject the connection. Each
    // member therefore generates a different number of unused ids first.
    auto own
      = std::ranges::find(x.members, x.listener.node, &peer::address::node);
    for (auto n = own - x.members.begin(); n > 0; --n)
      caf::node_id::default_data::local(*this);
  }
};

struct network::inner {
  explicit inner(const network_options& x) : config(x), system(config) {
    // nop
  }

  network_config config;
  caf::actor_system system;
  caf::actor transport;
};

result<std::unique_ptr<network>, std::string>
network::open(network_options options) {
  auto listener = listen_at(options.listener);
  if (!listener)
    return listener.error();
  return std::unique_ptr<network>{new network{std::move(options), *listener}};
}

network::network(network_options options, int listener)
    : inner_(std::make_unique<inner>(options)) {
  caf::actor_config where{&inner_->system.middleman().backend()};
  inner_->transport
    = inner_->system.spawn_class<transport_actor, caf::no_spawn_options>(
      where, std::move(options), listener);
}

network::~network() {
  close();
}

void network::close() {
  if (!inner_->transport)
    return;
  caf::scoped_actor self{inner_->system};
  self->send_exit(inner_->transport, caf::exit_reason::user_shutdown);
  self->wait_for(inner_->transport);
  inner_->transport = nullptr;
}

} // namespace jindou::cluster::link
