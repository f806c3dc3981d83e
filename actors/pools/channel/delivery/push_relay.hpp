#pragma once

#include "messages/metrics/metrics.hpp"
#include "messages/peers/peer.hpp"
#include "messages/pools/channel.hpp"

#include <atomic>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string_view>
#include <vector>

namespace jindou::actors {

struct push_relay_options {
  peer::sender send;
  /// Returns the other nodes on which `uid` has a session.
  std::function<std::vector<node_id>(std::string_view uid)> nodes_of;
  /// Called for each `remote_push` that arrives from another node.
  std::function<void(const channel_delivery_ptr&)> deliver;
  metrics_ptr stats;
  std::function<std::int64_t()> steady_ms;
  /// The maximum total size of received pushes that wait for their channel
  /// actors. The flow control of the link between the nodes does not count
  /// waiting pushes, because they would then block Raft proposals too. So they
  /// need their own limit.
  std::size_t waiting_bytes_max = 32 << 20;
  /// Closes the sessions that `uid` has on a node, so that its clients
  /// reconnect and sync. Node 0 is this node.
  std::function<void(node_id, std::string_view uid)> disconnect
    = [](node_id, std::string_view) {};
  /// Gets what another node has passed to `share_counts`.
  std::function<void(node_id, byte_vector)> take_counts
    = [](node_id, const byte_vector&) {};
};

/// Forwards between nodes the pushes that the Raft log does not replicate:
/// messages that are not stored (noPersist) and messages with explicit
/// receivers. It sends local pushes to other nodes and passes received pushes
/// to the channel actors. Delivery is best effort. A push is dropped and
/// counted if flow control blocks the link or a queue is full. If it contains
/// a stored message, its receivers are disconnected, so that they sync. Other
/// messages cannot be synced. Thread-safe.
class push_relay {
public:
  /// After a node has confirmed too late, it is not asked again for this long.
  /// So a slow node delays senders for only a small share of the time.
  static constexpr std::int64_t slow_node_pause_ms = 5'000;

  /// A push can be lost if it was sent this long before its link went down. A
  /// link is closed after 3 s of silence.
  static constexpr std::int64_t in_transit_ms = 5'000;
  /// The limits for remembering the receivers of stored pushes. A node that has
  /// no link for longer does not keep its sessions.
  static constexpr std::int64_t sent_memory_ms = 35'000;
  static constexpr std::size_t sent_uids_max = 100'000;

  explicit push_relay(push_relay_options options);

  /// Sends a push to the nodes on which its receivers have sessions. If only
  /// the channel actor on each node can know the receivers, the push goes to
  /// all nodes.
  void send(const remote_push& x);

  /// Asks the other nodes to confirm that they have pushed everything that was
  /// sent for `channel`. The relay releases `done` when they all have. Nodes
  /// that are slow or have no link are not asked. The caller
  /// must limit its own wait to `order_wait_max`.
  void confirm(const channel_key& channel, const reply_ptr<void>& done);

  /// Sends the numbers of watchers to all nodes whose links take them now.
  void share_counts(byte_vector x);

  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

private:
  struct open_request {
    std::int64_t asked_ms = 0;
    reply_ptr<void> done;
  };

  struct link {
    std::uint64_t epoch = 0;
    bool open = false;
    std::int64_t paused_until_ms = INT64_MIN;
    /// The unconfirmed requests by id. None is added while the oldest is late.
    std::map<std::uint64_t, open_request> requests;

    void pause_if_late(std::int64_t now_ms);
  };

  struct stored_push {
    std::int64_t sent_ms = 0;
    std::shared_ptr<const std::vector<std::string>> receivers;
  };

  std::vector<stored_push> update_link(const peer::link_state& x);
  void remember(const remote_push& x);
  std::vector<node_id> nodes_for(const channel_key& x);
  void send_to_receivers(const remote_push& x);
  bool send_to(node_id node, shared_bytes body);
  void receive(byte_span body);
  void on_confirm_request(const peer::batch& from, byte_span body) const;
  void on_confirmation(const peer::batch& from, byte_span body);

  push_relay_options options_;
  std::mutex mx_;
  std::map<node_id, link> links_;
  /// When each broken link went down.
  std::map<node_id, std::int64_t> down_since_ms_;
  std::deque<stored_push> sent_;
  std::size_t sent_uids_ = 0;
  std::uint64_t last_request_ = 0;
  std::shared_ptr<std::atomic<std::size_t>> waiting_bytes_
    = std::make_shared<std::atomic<std::size_t>>(0);
};

} // namespace jindou::actors
