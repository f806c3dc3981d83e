#pragma once

#include "cluster/raft/core.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::sim {

using raft::log_index;
using raft::replica_id;
using raft::term_t;

/// Returns the node that runs a replica. The first replica of node 3 has the id
/// 3. After each lost disk, the node gets the next of the ids 13, 23 and so on.
constexpr node_id node_of(replica_id id) {
  return static_cast<node_id>(id % 10);
}

/// The configuration of the simulated nodes. Node ids start at 1.
struct setup {
  std::size_t nodes = 3;
  /// The nodes up to this one are the first voters. The others start blank.
  std::size_t voters = 3;
  /// If true, the first voters also start blank, and node 1 must bootstrap.
  bool blank = false;
  /// The number of term ranges (consecutive entries with the same term) that
  /// the store remembers for applied entries.
  std::size_t term_runs = 64;
  raft::config core{};
};

/// A simulated disk. It holds the Raft log, term and vote that the executed
/// write jobs have produced. Entry 1 stands for the initial snapshot. Trimmed
/// entries and those that a snapshot replaces stay here for the checks.
class disk {
public:
  /// Creates a disk whose membership at index 1 is `first`.
  explicit disk(raft::membership first) : memberships_{std::move(first)} {
    // nop
  }

  void execute(const log_job& job);

  raft::hard_state hard_state() const {
    return hs_;
  }

  log_index last() const {
    return entries_.size();
  }

  const raft::entry& at(log_index index) const {
    return entries_.at(index - 1);
  }

  /// Returns a hash of all entries up to `index`, or 0 if the log is shorter.
  std::uint64_t prefix(log_index index) const {
    return index <= last() ? prefixes_.at(index - 1) : 0;
  }

  /// Returns the newest membership at or before `index`.
  const raft::membership& members_at(log_index index) const;

  auto state() const {
    return std::tie(hs_, prefixes_.back());
  }

private:
  raft::hard_state hs_{1, 0};
  std::vector<raft::entry> entries_{{1, 1, raft::entry_kind::noop, {}}};
  std::vector<std::uint64_t> prefixes_{1};
  std::vector<raft::membership> memberships_;
};

/// The applied state of a replica, which replaces the log up to `index`.
struct snapshot {
  log_index index = 0;
  raft::membership members;
  std::uint64_t digest = 0; ///< The hash of the applied entries.
  disk log;                 ///< The sender's log up to `index`.

  auto state() const {
    return std::tie(index, members, digest);
  }
};

/// A Raft message, a heartbeat, a snapshot or the response to a snapshot.
/// Unless it is a Raft message, `message` holds only the sender, the receiver
/// and, for a snapshot, the sender's term.
struct packet {
  raft::message message;
  std::optional<raft::heartbeat_row> heartbeat{};
  std::optional<sim::snapshot> snapshot{};
  /// In the response to a snapshot, the applied index of the sender.
  log_index applied = 0;

  bool is_message() const {
    return !heartbeat && !snapshot && applied == 0;
  }

  auto state() const {
    return std::tie(message, heartbeat, snapshot, applied);
  }
};

/// Describes what a node has changed and sent since its output was last
/// collected by `flush`.
struct effects {
  raft::view before, after;
  std::vector<packet> send;
  std::vector<raft::event> events;
  /// The lowest log index that was appended, and the lowest that was truncated.
  /// 0 means that no entry was appended or truncated.
  log_index appended = 0, truncated = 0;
};

/// A copyable node that consists of a real Raft core and a simulated host. The
/// caller decides when the disk, the applier and the log reader make progress.
class node {
public:
  /// Creates a node whose disk already holds one entry for each of `terms`.
  /// Shape: `terms` holds the terms of the entries, starting at index 2.
  node(const setup& with, replica_id id, const std::vector<term_t>& terms = {});

  /// Simulates a crash and a restart. The node loses its memory and its
  /// unfinished disk jobs. `applied` is the applied index that the store has
  /// kept, which may be lower than before the crash.
  void restart(log_index applied);

  /// Replaces the disk by an empty one. The node restarts with a new replica.
  void lose_disk();

  /// Appends the first membership and one command. Returns false unless the
  /// replica is blank.
  bool bootstrap();

  /// Writes a state checkpoint and deletes all applied entries from the store.
  void trim();

  /// Sends a snapshot of the applied state with the next flush.
  void send_snapshot(replica_id to);

  /// Fails the reads that wait for the response to a snapshot from node `peer`,
  /// or from any node if `peer` is 0. The Raft core then asks again.
  void end_snapshot_wait(node_id peer = 0);

  /// Handles a packet. A packet for an earlier replica of this node is dropped.
  void receive(packet x);
  raft::refused propose(std::size_t body_bytes);

  /// Finishes the oldest pending disk job, if there is one.
  void persist();

  /// Applies the committed entries that the Raft core has handed out for
  /// applying.
  void apply();

  /// Completes all pending reads of old entries from the store. If `readable`
  /// is false, the reads return no entries. A read of trimmed entries sends a
  /// snapshot instead, and waits for the response.
  void fetch(bool readable = true);

  /// Collects the output of the Raft core and queues the disk writes and reads
  /// that it asks for. Returns what has changed since the last call.
  effects flush();

  /// Runs the node until no work is left: it collects the Raft core's output,
  /// applies entries, and completes disk reads and writes. If `slow` is true,
  /// the writes stay pending.
  effects settle(bool slow);

  packet heartbeat(replica_id to) const {
    return {{.from = id(), .to = to}, core_.heartbeat()};
  }

  /// True if the replica `of` of this node has, or had when its disk was lost,
  /// a durable log with this hash up to `index`.
  bool stores(replica_id of, log_index index, std::uint64_t prefix) const;

  replica_id id() const {
    return setup_.core.self;
  }

  node_id number() const {
    return node_of(id());
  }

  /// Returns the number of nodes in the simulation.
  std::size_t nodes() const {
    return setup_.nodes;
  }

  /// Returns the index of the installed snapshot, or 1.
  log_index snapshot_index() const {
    return base_;
  }

  raft::core& core() {
    return core_;
  }

  const raft::core& core() const {
    return core_;
  }

  /// Returns the disk contents that survive a crash.
  const disk& durable() const {
    return durable_;
  }

  /// Returns the contents that the disk will have after all pending jobs.
  const disk& written() const {
    return written_;
  }

  std::size_t jobs() const {
    return jobs_.size();
  }

  bool applying() const {
    return apply_until_ > core_.applied_index();
  }

  bool fetching() const {
    return !fetches_.empty();
  }

  /// Returns the values that identify this node's state in an exhaustive
  /// search.
  /// Shape: must be called after `settle`.
  auto state() const {
    return std::tie(setup_.core.self, core_, durable_, jobs_, stored_applied_,
                    base_, trimmed_, waiting_, lost_);
  }

private:
  raft::core boot() const;
  void reboot();
  void install(const packet& x);
  void take(effects& into);

  setup setup_;
  disk durable_, written_;
  std::vector<std::pair<replica_id, disk>> lost_;
  // The index and the membership of the installed snapshot.
  log_index base_ = 1;
  raft::membership base_members_;
  log_index trimmed_ = 1; // The store cannot read entries up to this index.
  std::uint64_t digest_ = 1;
  log_index stored_applied_ = 1;
  log_index apply_until_ = 1;
  std::vector<log_job> jobs_;
  std::vector<raft::fetch_need> fetches_;
  std::vector<replica_id> waiting_; // The peers that were sent a snapshot.
  std::vector<packet> outbox_;
  raft::core core_;
  raft::view flushed_;
};

} // namespace jindou::sim
