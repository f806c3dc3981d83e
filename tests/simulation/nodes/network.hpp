#pragma once

#include "cluster/link/peer_transport.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>

namespace jindou::sim::nodes {

/// Simulates TCP connections between the nodes. Frames arrive in order, and
/// they are delayed while their direction is blocked. When a connection breaks,
/// any number of its last frames can be lost.
class network {
public:
  using connection = cluster::link::connection;

  explicit network(timeline& time) : time_(time) {
    // nop
  }

  // -- used by the nodes ------------------------------------------------------

  /// Lets `node` accept connections. The timer `wake` fires whenever the node
  /// should call `deliver`.
  void listen(node_id node, timeline::timer wake);

  /// Ends all connections of a node whose process has ended. If `power_lost` is
  /// true, the peers are not notified and their connections stay half open.
  void leave(node_id node, bool power_lost);

  /// Opens a connection from `node` to `to`. Returns 0 if `to` is unreachable.
  connection dial(node_id node, node_id to);

  void deliver(node_id node, cluster::link::peer_transport& transport);
  void write(node_id node, connection on, std::string frame);
  void close(node_id node, connection on);

  // -- failure injection and statistics ---------------------------------------

  void block(node_id from, node_id to, millis until);

  /// How slow one direction of a node's network is.
  struct bottleneck {
    /// Units: bytes per ms. 0 means no limit.
    std::uint64_t rate = 0;
    /// If false, each connection has the whole rate, and its own queue.
    bool shared = false;
    millis latency = 0;
  };

  /// Delays the frames that `node` receives and sends from now on.
  void slow_down(node_id node, bottleneck in, bottleneck out);

  /// Ends all bottlenecks. The frames in their queues arrive at once.
  void speed_up();

  /// Breaks the connections between two nodes. Each side notices this soon,
  /// late or never.
  void sever(node_id one, node_id other);

  /// The total number of frames and bytes that the nodes have written.
  std::uint64_t frames = 0, bytes = 0;

private:
  struct segment {
    enum class what : std::uint8_t { open, frame, end };
    millis due = 0;
    what kind = what::frame;
    shared_bytes frame{};
  };

  struct socket {
    node_id peer = 0;
    std::deque<segment> inbox{};
    bool severed = false;
  };

  struct direction {
    bottleneck limit{};
    // For each peer, the time until which the queue is busy. The shared queue
    // has the index 0. Units: microseconds.
    std::array<std::uint64_t, node_slots> busy_until{};

    /// Returns when a frame that enters at `time` has passed.
    millis pass(node_id peer, std::size_t size, millis time);
  };

  struct endpoint {
    bool listens = false;
    timeline::timer wake = 0;
    std::map<connection, socket> sockets;
    // For each sender, the time until which its frames to this node are
    // blocked.
    std::array<millis, node_slots> deaf_until{};
    direction in, out;
  };

  void post(node_id to, connection on, segment x);
  void cut_off(node_id at, node_id from, millis noticed_after);

  timeline& time_;
  std::array<endpoint, node_slots> nodes_; // Indexed by node id.
  connection connections_ = 0;
};

} // namespace jindou::sim::nodes
