#pragma once

#include "cluster/host.hpp"
#include "cluster/link/dial_schedule.hpp"
#include "cluster/link/peer_transport.hpp"
#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/store_threads.hpp"

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::sim::nodes {

/// One simulated node, across all of its restarts. It has its own clocks, and
/// it replaces the actors that drive the real Raft host and the real peer
/// transport.
class machine {
public:
  machine(environment& env, node_id id);
  machine(const machine&) = delete;

  /// Kills the node's process, if it is running. The node restarts at `until`.
  void kill(millis until, bool power_lost);

  /// Stops the node as SIGTERM does, so it first transfers leadership of its
  /// groups. The node restarts after `down_for`.
  void stop(millis down_for);

  /// Kills the node's process, and keeps the node down until `switch_on`.
  void switch_off();
  void switch_on();

  /// True if the node is switched off, or has exited after its removal.
  bool off() const {
    return off_;
  }

  void post(host_input x);

  node_id id() const {
    return id_;
  }

  bool up() const {
    return host_.has_value();
  }

  /// Returns true if the node accepts client requests. A cluster member does so
  /// as soon as it starts. A single node first has to elect itself in all
  /// groups.
  bool listens() const {
    return up()
           && (transport_ || host_->ready_groups() == env_.time.plan.groups);
  }

  bool stopping() const {
    return stopping_;
  }

  /// Returns true if a real node in this state would report ready on /readyz.
  bool ready() const;

  /// Shape: the node is running.
  bool receives_snapshot() const;

  /// Returns the node's Raft host.
  /// Shape: `host()` and `cache_validity()` may be called only while the node
  /// is running (`up()`).
  const cluster::host& host() const {
    return *host_;
  }

  const jindou::cache_validity& cache_validity() const {
    return *validity_;
  }

  store_threads& threads() {
    return threads_;
  }

  /// Returns the state as text, with one line for the node and one for each
  /// group.
  std::string describe() const;

  millis frozen_until = 0, short_of_space_until = 0;
  /// The time on this node's wall clock at virtual time 0. Units: ms.
  std::uint64_t wall_offset = 1'800'000'000'000;
  /// True if this node keeps its failure after the other nodes have recovered.
  bool broken = false;
  /// True if the next start runs the last release, provided that it can open
  /// the store. The current program stands for it, with a handshake that offers
  /// only `oldest_served_level`.
  bool old_release;

private:
  void start();
  void start_host(const storage::start_report& report);
  void start_transport(const storage::start_report& report);
  void exit(millis down_for);
  void tick();
  void host_turn();
  void dispatch(cluster::host_output out);
  void dispatch_to_node(const cluster::host_output& out);
  cluster::link::handshake handshake_of(const storage::start_report& report);
  void dial();
  void transport_tick();
  void transport_turn();
  void on_link(const peer::link_state& x);
  void on_batch(peer::batch x);
  std::int64_t steady() const;

  environment& env_;
  node_id id_;
  /// The virtual time in which this node's clock advances by 50 ms. The clock
  /// rates of two nodes differ by up to 10 %. Units: microseconds.
  std::uint64_t tick_us_;
  millis down_until_ = 0, ticked_at_ = 0;
  // Set if the process is about to exit. The value is the time until its
  // restart.
  std::optional<millis> exit_for_;
  timeline::timer start_, exit_, tick_, host_turn_, transport_tick_,
    transport_turn_;
  store_threads threads_;
  /// The bytes that the Raft host has received but not yet processed, by peer
  /// and by lane (a stream of a link with its own flow control).
  std::array<cluster::link::lane_bytes, node_slots> held_{};
  std::shared_ptr<jindou::cache_validity> validity_;
  std::optional<cluster::link::peer_transport> transport_;
  std::optional<cluster::link::dial_schedule> dials_;
  // The peers of the connections that this node has opened.
  std::map<network::connection, node_id> dialled_;
  std::optional<cluster::host> host_;
  std::vector<host_input> mailbox_;
  std::vector<peer::batch> outbox_;
  std::size_t longest_record_ = 0;
  bool stopping_ = false;
  bool off_;
};

} // namespace jindou::sim::nodes
