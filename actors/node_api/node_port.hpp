#pragma once

#include "actors/node_api/call_work.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/search/message_scan.hpp"
#include "messages/chat/search/search_port.hpp"
#include "messages/chat/users/user_export.hpp"
#include "messages/raft/cluster.hpp"

#include <chrono>
#include <cstdint>
#include <memory>
#include <type_traits>
#include <utility>
#include <vector>

namespace jindou::actors {

/// The results of the commands of a proposal, in their order.
using applied_list = std::vector<command::applied>;

/// Carries the requests of `node_call` to the parts of the node. It adds no
/// barrier and no deadline. `replica_port` and `whole_node_port` in
/// `apps/node/wiring` implement it, and tests fake it. Any thread may call it,
/// and no function blocks.
///
/// The replicas start before the other parts, so their port lacks those. It
/// drops a request for such a part, which responds with `errc::lost`.
class node_port {
public:
  explicit node_port(slot_map_ptr slots) : slots_(std::move(slots)) {
    // nop
  }

  virtual ~node_port() = default;

  /// Maps owners to Raft groups, and has the read leases and the barrier.
  const slot_map& slots() const {
    return *slots_;
  }

  virtual void ask_applier(look_up_ptr query) = 0;
  virtual void propose(propose_ptr records, reply_ptr<applied_list> answer) = 0;

  virtual void deliver_user(const user_delivery_ptr&) {
    // nop
  }

  virtual void deliver_channel(const channel_delivery_ptr&) {
    // nop
  }

  virtual void search(text_search&&) {
    // nop
  }

  virtual void export_user(export_request&&) {
    // nop
  }

  virtual void scan_messages(message_scan&&) {
    // nop
  }

  // -- the time, in ms since 1970; see docs/operate/troubleshooting.md --------

  /// Returns the cluster time. Stored times come from it.
  virtual std::int64_t cluster_ms() const {
    return std::chrono::system_clock::now().time_since_epoch()
           / std::chrono::milliseconds{1};
  }

  /// Returns the time for tokens and signatures that other systems share.
  virtual std::int64_t external_ms() const {
    return cluster_ms();
  }

  /// Returns the time by which messages expire.
  virtual std::int64_t expiry_ms() const {
    return cluster_ms();
  }

private:
  slot_map_ptr slots_;
};

/// Sends a query to the part of the node that handles it, and counts it.
template <class Query>
void send_query(node_port& port, call_work& work, Query query) {
  work.rows_read += call_work::rows_per_query;
  if constexpr (std::is_same_v<Query, text_search>)
    port.search(std::move(query));
  else if constexpr (std::is_same_v<Query, export_request>)
    port.export_user(std::move(query));
  else if constexpr (std::is_same_v<Query, message_scan>)
    port.scan_messages(std::move(query));
  else
    port.ask_applier(std::make_shared<look_up>(look_up{std::move(query)}));
}

} // namespace jindou::actors
