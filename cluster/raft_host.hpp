#pragma once

#include "cluster/batch_wait.hpp"
#include "cluster/coalescing_actor.hpp"
#include "cluster/host.hpp"
#include "cluster/host_log.hpp"
#include "cluster/host_port.hpp"
#include "messages/actors.hpp"
#include "messages/log/entries/snapshot.hpp"
#include "messages/metrics/metrics.hpp"

#include <caf/stateful_actor.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::cluster {

/// What a RAFT HOST shows to whoever answers "are you ready?". Read by any
/// thread.
struct host_status {
  std::atomic<std::uint32_t> ready_groups{0};
  /// Groups whose replica was found damaged since the start.
  std::atomic<std::uint32_t> aside_groups{0};
  std::atomic<bool> store_full{false};
  std::atomic<std::uint64_t> unapplied_entries{0};
};

/// Milliseconds since the epoch by the wall clock.
std::uint64_t wall_clock_ms();

struct raft_host_options {
  std::vector<restored_group> groups;
  log_writer_actor writer;
  std::vector<applier_actor> appliers; // by group
  metrics_ptr metrics;
  std::shared_ptr<host_status> status;
  std::chrono::milliseconds tick{50};
  /// How long an ordered stop waits for what is on its way to the disk.
  std::uint32_t drain_ticks = 40;
  host_limits limits;
  /// True if new messages pass a `batch_wait`.
  bool waits_for_senders = false;
  /// That of the node, started above the last log time of its store.
  std::shared_ptr<id_generator> ids = std::make_shared<id_generator>(0, 0);
  std::function<std::uint64_t()> now = wall_clock_ms;
  /// Called when it cannot go on; the node ends the process in it, since
  /// without a host nothing is stored any more.
  std::function<void(const std::string&)> fatal = [](const std::string&) {};
  /// Whether the store takes anything new, and which groups it lost; asked in
  /// the thread of the host.
  std::function<disk_state()> disk = [] { return disk_state::ample; };
  std::function<bool(group_id)> damaged = [](group_id) { return false; };
  std::shared_ptr<host_port> port = std::make_shared<host_port>();
  /// Sees all committed entries before their applier does. It may be null, and
  /// must not block.
  std::function<void(const apply_order&)> committed;
  /// The rest is needed by members of a cluster only.
  member_options cluster;
  peer::sender send;
  /// The clock of `cluster.cache_validity`.
  std::function<std::int64_t()> steady = boot_clock_ms;
  snapshot_port snapshots;
  /// Returns the value of `cluster.snapshot-rate`.
  std::function<std::uint64_t()> snapshot_rate = [] { return 0; };
  /// Called once if this node replaces a member and must start again with a
  /// boot number above the given one.
  std::function<void(std::uint64_t)> restart_above = [](std::uint64_t) {};
  /// Called once when the cluster has removed this node.
  std::function<void()> removed = [] {};
  /// Has the store note that a replica differs from those of the others.
  std::function<void(group_id)> diverged = [](group_id) {};
};

/// What the RAFT HOST is built on.
using raft_host_base = coalescing_actor<raft_host_actor::base>;

// Compiled once, and not in each unit that spawns the actor.
extern template class coalescing_actor<raft_host_actor::base>;

/// Memory of one RAFT HOST.
class raft_host_state {
public:
  static constexpr const char* name = "jindou.raft_host";

  explicit raft_host_state(raft_host_base* selfptr) : self_(selfptr) {
    // nop
  }

  ~raft_host_state();

  void start(raft_host_options options);
  void on_propose(const propose_ptr& what);
  void on_flushed(const flush_result_ptr& what);
  void on_applied(const applied_to& what);
  void on_peer_batch(const peer::batch& what);
  void on_link(const peer::link_state& state);
  void on_flush();
  void on_tick();
  std::string on_status() const;

  /// Begins an ordered stop: nothing new, then the end of what is under way.
  void stop(const caf::error& why);

private:
  bool has_peers() const {
    return !options_.cluster.members.empty();
  }

  bool is_quiet() const;
  void plan_flush();
  void end_wait_if_due();
  void pass_on(std::vector<propose_ptr> proposals);
  void note_responses(const host::output& out);
  void after_input();
  void take_inputs();
  void flush();
  void dispatch();
  void fetch(const group_fetch& what);
  void dispatch_to_node(host::output& out);
  void publish();
  void look_at_store();
  void report(const host::output& out);
  void quit_if_idle();

  raft_host_base* self_;
  raft_host_options options_;
  std::optional<host> host_;
  std::vector<group_id> groups_;
  host_log log_;
  batch_wait wait_;
  /// When the one timer of `wait_` sends its flush, if it runs.
  std::optional<batch_wait::time_point> wait_timer_;
  std::uint64_t ticks_ = 0;
  bool flush_sent_ = false;
  bool full_ = false;
  std::uint64_t skipped_ticks_ = 0;
  std::optional<caf::error> stopping_;
};

/// Creates the behavior of one RAFT HOST. Spawn it as a service.
raft_host_actor::behavior_type
raft_host(caf::stateful_actor<raft_host_state, raft_host_base>* self,
          raft_host_options options);

} // namespace jindou::cluster
