#pragma once

#include "actors/services/supervision/service.hpp"
#include "actors/services/supervision/service_handle.hpp"
#include "messages/peers/peer.hpp"
#include "storage/repair/entry_repair.hpp"

#include <caf/actor_addr.hpp>

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <string>

namespace jindou::app {

using repair_links = std::map<node_id, peer::link_state>;

/// The transport reports a link only when it changes. So the latest states are
/// a snapshot, which neither a restart nor a full mailbox can lose.
using published_links = std::atomic<std::shared_ptr<const repair_links>>;

struct repairer_options {
  /// The path of `store.db`.
  std::string path;
  std::shared_ptr<storage::damage_list> damage;
  metrics_ptr counters;
  peer::sender send;
  /// A strong handle could keep the log writer alive longer than its system.
  caf::actor_addr writer;
  /// Called after a disk failure. The node's callback ends the process.
  std::function<void(const storage::error&)> fatal;
  std::shared_ptr<published_links> links
    = std::make_shared<published_links>(std::make_shared<const repair_links>());
};

/// Runs `storage::entry_repair` on a cluster member. It replaces corrupt log
/// entries with copies from other members, and sends them such copies.
class repairer final : public actors::service {
public:
  repairer(actors::service_context& context, repairer_options options);

  actors::waiting<void> run() override;

  void take(const peer::batch& x);

private:
  void follow_links();
  void check(const storage::result<void>& done) const;

  actors::service_context& context_;
  repairer_options options_;
  storage::entry_repair repair_;
  /// The links as `repair_` knows them.
  std::shared_ptr<const repair_links> links_
    = std::make_shared<const repair_links>();
};

/// Returns the callbacks of the transport. A full mailbox drops a batch, and
/// the member that waits for the entry asks again.
peer::receiver repair_receiver(actors::service_handle<repairer> to,
                               std::shared_ptr<published_links> links);

} // namespace jindou::app
