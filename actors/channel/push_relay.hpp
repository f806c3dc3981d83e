#pragma once

#include "messages/metrics/metrics.hpp"
#include "messages/peers/peer.hpp"
#include "messages/pools/channel.hpp"

#include <atomic>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string_view>
#include <vector>

namespace jindou::actors {

struct push_relay_options {
  peer::sender send;
  /// Names the other nodes at which a uid has a session.
  std::function<std::vector<node_id>(std::string_view uid)> nodes_of;
  /// Takes a `remote_push` that has come.
  std::function<void(const channel_delivery_ptr&)> deliver;
  metrics_ptr stats;
  /// Of pushes that have come and wait for their channels. They keep no credit
  /// of the link: proposals would wait with them.
  std::size_t waiting_bytes_max = 32 << 20;
};

/// Takes what the log does not bring there to the other nodes, and theirs to
/// the channels here. Best effort: what finds no credit or no place is dropped
/// and counted. Any thread.
class push_relay {
public:
  explicit push_relay(push_relay_options options);

  /// Sends to the nodes of the receivers, or to all where only the CHANNEL
  /// there knows who listens.
  void send(const remote_push& x);

  void on_link(const peer::link_state& x);
  void on_batch(const peer::batch& x);

private:
  struct link {
    std::uint64_t epoch = 0;
    bool open = false;
  };

  std::vector<node_id> nodes_for(const channel_key& x);
  void send_to_receivers(const remote_push& x);
  void send_to(node_id node, shared_bytes body);
  void receive(byte_span body);

  push_relay_options options_;
  std::mutex mx_;
  std::map<node_id, link> links_;
  std::shared_ptr<std::atomic<std::size_t>> waiting_bytes_
    = std::make_shared<std::atomic<std::size_t>>(0);
};

} // namespace jindou::actors
