#pragma once

#include "cluster/host.hpp"
#include "cluster/link/peer_transport.hpp"
#include "tests/simulation/nodes/environment.hpp"
#include "tests/simulation/nodes/store_threads.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::sim::nodes {

/// One node over all its lives: its clocks, and what the actors around the real
/// host and the real hub do.
class machine {
public:
  machine(environment& env, node_id id);
  machine(const machine&) = delete;

  /// Ends the process, if there is one; the next starts at `until`.
  void kill(millis until, bool power_lost);

  /// Hands the leads over first, as on SIGTERM.
  void stop(millis down_for);

  void post(host_input x);

  node_id id() const {
    return id_;
  }

  bool up() const {
    return host_.has_value();
  }

  /// A member does at once, a node alone when it has elected itself.
  bool listens() const {
    return up()
           && (transport_ || host_->ready_groups() == env_.time.plan.groups);
  }

  bool stopping() const {
    return stopping_;
  }

  /// What /readyz says.
  bool ready() const;

  /// Shape: `up()`, as for the next one.
  const cluster::host& host() const {
    return *host_;
  }

  const jindou::cache_validity& cache_validity() const {
    return *validity_;
  }

  store_threads& threads() {
    return threads_;
  }

  /// A line for the node, and one for each group.
  std::string describe() const;

  millis frozen_until = 0, short_of_space_until = 0;
  /// What the wall clock says at the start of the world.
  std::uint64_t wall_offset = 1'800'000'000'000;
  /// Stays ill when the others get well.
  bool broken = false;

private:
  void start();
  void start_host(const storage::start_report& report);
  void start_hub(const storage::start_report& report);
  void exit(millis down_for);
  void tick();
  void host_turn();
  void dispatch(cluster::host_output out);
  void hub_tick();
  void hub_turn();
  void on_link(const peer::link_state& x);
  void on_batch(peer::batch x);
  std::int64_t steady() const;

  environment& env_;
  node_id id_;
  /// So long its clocks take for 50 ms: two of them differ by up to 10 %.
  std::uint64_t tick_us_;
  millis down_until_ = 0, ticked_at_ = 0;
  std::optional<millis> exit_for_; // the process ends, and stays away so long
  timeline::timer start_, exit_, tick_, host_turn_, hub_tick_, hub_turn_;
  store_threads threads_;
  /// By peer: what the host has got and not worked off.
  std::array<cluster::link::lane_bytes, 6> held_{};
  std::shared_ptr<jindou::cache_validity> validity_;
  std::optional<cluster::link::peer_transport> transport_;
  std::optional<cluster::host> host_;
  std::vector<host_input> mailbox_;
  std::vector<peer::batch> outbox_;
  std::size_t longest_record_ = 0;
  bool stopping_ = false;
};

} // namespace jindou::sim::nodes
