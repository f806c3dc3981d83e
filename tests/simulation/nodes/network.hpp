#pragma once

#include "cluster/link/peer_transport.hpp"
#include "tests/simulation/nodes/timeline.hpp"

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <string>

namespace jindou::sim::nodes {

/// Connections as TCP has them: frames come in order, late while their way is
/// blocked, and any suffix is lost with the connection.
class network {
public:
  using connection = cluster::link::connection;

  explicit network(timeline& time) : time_(time) {
    // nop
  }

  // -- for a node -------------------------------------------------------------

  /// From now on `wake` is due whenever there is something to `deliver`.
  void listen(node_id node, timeline::timer wake);

  /// Its process has ended. Without power it closes nothing.
  void leave(node_id node, bool power_lost);

  /// Connects to the lower ids to which this node has no connection.
  void dial(node_id node, cluster::link::peer_transport& peer_transport);

  void deliver(node_id node, cluster::link::peer_transport& peer_transport);
  void write(node_id node, connection on, std::string frame);
  void close(node_id node, connection on);

  // -- for the world ----------------------------------------------------------

  void block(node_id from, node_id to, millis until);

  /// Ends the connections of two nodes. Each hears of it soon, late or never.
  void sever(node_id one, node_id other);

  /// Written so far.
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

  struct endpoint {
    bool listens = false;
    timeline::timer wake = 0;
    std::map<connection, socket> sockets;
    std::array<millis, 6> deaf_until{}; // by sender
  };

  void post(node_id to, connection on, segment x);
  void cut_off(node_id at, node_id from, millis noticed_after);

  timeline& time_;
  std::array<endpoint, 6> nodes_; // by id
  connection connections_ = 0;
};

} // namespace jindou::sim::nodes
