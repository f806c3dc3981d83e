#pragma once

#include "actors/net/tls_context.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "apps/node/start/start_error.hpp"
#include "cluster/link/basp/network.hpp"

#include <atomic>
#include <memory>
#include <set>
#include <string>

namespace jindou::app {

/// What a node has beyond a node alone: its links to the other members.
class cluster_member {
public:
  /// `replicas` live until `close`.
  cluster_member(shared_options config, const local_replicas& replicas,
                 std::shared_ptr<cluster::link::transport_port> peers);

  /// Listens and dials. All services have subscribed.
  result<void, start_error> open();

  /// Reads the certificates again, for links to come.
  result<void, start_error> read_certificates();

  /// Adds to `text` why links are down. Any thread.
  std::string with_reasons(std::string text) const;

  /// Returns when others lead its groups, or cannot.
  void hand_over() const;

  void close();

private:
  cluster::link::handshake greeting(node_id to) const;
  void met(const cluster::link::handshake& other);
  void wait_for_witness() const;

  shared_options config_;
  const local_replicas& replicas_;
  caf::actor_addr writer_ = replicas_.writer();
  std::shared_ptr<cluster::link::transport_port> peers_;
  /// These two belong to the thread of the network.
  cluster::link::handshake self_;
  std::set<node_id> greeted_by_;
  std::atomic<actors::tls_context_ptr> tls_;
  std::unique_ptr<cluster::link::network> network_;
};

} // namespace jindou::app
