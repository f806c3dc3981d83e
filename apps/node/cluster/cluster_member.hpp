#pragma once

#include "actors/basics/net/tls_context.hpp"
#include "apps/node/back_end/jwt_wiring.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "apps/node/back_end/webhook_wiring.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "apps/node/start/start_error.hpp"
#include "cluster/link/basp/network.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <set>
#include <string>

namespace jindou::app {

/// The part of a node that exists only in a cluster: the network links to the
/// other members.
class cluster_member {
public:
  /// `replicas` must stay alive until `close` is called.
  cluster_member(shared_options config, const local_replicas& replicas,
                 std::shared_ptr<cluster::link::transport_port> peers);

  /// Opens the cluster port and starts connecting to the other members. All
  /// services must have subscribed to the peer transport before this call.
  result<void, start_error> open();

  /// Loads or reloads the cluster's TLS certificates. Only new links use them.
  result<void, start_error> read_certificates();

  /// Updates the profile that the other members get. The main thread calls it
  /// before `open`, after a reload and about once per second.
  void advertise(const back_end& webhooks, const jwt_login& jwt,
                 const push_offer& push);

  /// Says for the next `advertise` up to when the node's off-site copy is
  /// complete. Units: ms since 1970.
  void note_offsite(std::uint64_t until_ms) {
    offsite_until_ms_ = until_ms;
  }

  /// Reads the certificate files, and returns why this node could not rejoin
  /// the cluster after a restart, or "". Any thread may call it.
  std::string why_no_return() const;

  /// Returns `text`, followed by the reason why the cluster port is not open
  /// yet, if so, and by the reason for each link that is down. Any thread may
  /// call it.
  std::string with_reasons(std::string text) const;

  /// Transfers the leadership of this node's groups to other members. Blocks
  /// until that is done or has failed, for at most a quarter of
  /// `node.shutdown-time`.
  void hand_over() const;

  void close();

private:
  cluster::link::handshake handshake_for(node_id to) const;
  void on_peer_accepted(const cluster::link::handshake& other);
  void wait_for_first_link() const;

  shared_options config_;
  const local_replicas& replicas_;
  caf::actor_addr writer_ = replicas_.writer();
  std::shared_ptr<cluster::link::transport_port> peers_;
  /// This node's own handshake data, and the members whose handshake it has
  /// accepted. Only the network thread uses these two fields.
  cluster::link::handshake self_;
  std::set<node_id> accepted_by_;
  std::atomic<actors::tls_context_ptr> tls_;
  /// The reason why the cluster port is not open yet. It is null or empty if it
  /// is open.
  std::atomic<std::shared_ptr<const std::string>> listen_delay_;
  /// Only the main thread uses these two fields.
  std::uint64_t offsite_until_ms_ = 0;
  member_profile profile_;
  std::chrono::steady_clock::time_point next_file_check_;
  std::unique_ptr<cluster::link::network> network_;
};

} // namespace jindou::app
