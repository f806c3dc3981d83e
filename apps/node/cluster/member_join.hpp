#pragma once

#include "apps/node/cluster/member_secrets.hpp"
#include "apps/node/cluster/secret_transfer.hpp"
#include "apps/node/replicas/local_replicas.hpp"

#include <functional>
#include <memory>
#include <mutex>

namespace jindou::app {

/// Carries out what a node must do when it joins a running cluster: it fetches
/// the cluster's secrets and raises its boot number. The class also sends this
/// node's secrets to other nodes that join.
class member_join {
public:
  /// Generates the missing secret files, so create it before they are read.
  /// `replicas` must be alive during each call of `prepare_restart`.
  member_join(const option_values& config, const local_replicas& replicas,
              peer::sender send);

  /// The peer transport must be closed before this object is destroyed.
  peer::receiver receiver();

  /// Does the work that is due. Returns true if the node must now be stopped
  /// and started again. The main thread calls it periodically. It calls
  /// `on_webhook_secret` if it has changed the file of the webhook secret.
  bool prepare_restart(const std::function<void()>& on_webhook_secret);

  /// Reads the secret files again, so that no joining node gets a secret that
  /// was replaced. The main thread calls it after a reload.
  void reload_secrets();

  /// True if this node must not serve clients, because it has joined without
  /// the JWT secrets or the key of Web Push. Any thread can call it.
  bool is_incomplete();

private:
  secret_transfer::action next_action(bool must_restart);
  void store_secrets();
  void share_webhook_secret();
  void report_missing(const std::string& why) const;
  void report_silence();
  void report_unshared() const;

  const local_replicas& replicas_;
  std::shared_ptr<cluster::host_port> host_;
  peer::sender send_;
  /// True if `cluster.members` names several nodes, and not only on loopback.
  bool spans_machines_;
  member_secrets secrets_;
  std::mutex mx_;
  secret_transfer transfer_;
};

} // namespace jindou::app
