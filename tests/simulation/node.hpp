#pragma once

#include "cluster/raft/core.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <tuple>
#include <vector>

namespace jindou::sim {

using raft::log_index;
using raft::replica_id;
using raft::term_t;

/// The configuration of the simulated nodes. Node ids start at 1.
struct setup {
  std::size_t nodes = 3;
  /// If true, node 1 starts as the only voter and the others start as learners.
  bool learners = false;
  /// The number of term ranges (consecutive entries with the same term) that
  /// the store remembers for applied entries.
  std::size_t term_runs = 64;
  raft::config core{};
};

/// A simulated disk. It holds the Raft log, term and vote that the executed
/// write jobs have produced. Entry 1 stands for the initial snapshot.
class disk {
public:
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

  /// Returns true if the log has the bootstrap entry, which makes all nodes
  /// voters, at or before `index`.
  bool bootstrapped_by(log_index index) const {
    return bootstrap_ != 0 && bootstrap_ <= index;
  }

  auto state() const {
    return std::tie(hs_, prefixes_.back());
  }

private:
  raft::hard_state hs_{1, 0};
  std::vector<raft::entry> entries_{{1, 1, raft::entry_kind::noop, {}}};
  std::vector<std::uint64_t> prefixes_{1};
  log_index bootstrap_ = 0;
};

/// A Raft message or a heartbeat in the simulated network. For a heartbeat,
/// `message` holds only the sender and the receiver.
struct packet {
  raft::message message;
  std::optional<raft::heartbeat_row> heartbeat{};

  auto state() const {
    return std::tie(message, heartbeat);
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

  void receive(packet x);
  raft::refused propose(std::size_t body_bytes);

  /// Finishes the oldest pending disk job, if there is one.
  void persist();

  /// Applies the committed entries that the Raft core has handed out for
  /// applying.
  void apply();

  /// Completes all pending reads of old entries from the store. If `readable`
  /// is false, the reads return no entries.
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

  /// Returns a member list in which every node is a voter.
  std::vector<raft::member> everybody() const;

  replica_id id() const {
    return setup_.core.self;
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

  bool learner() const {
    return setup_.learners && id() != 1
           && !durable_.bootstrapped_by(durable_.last());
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
    return std::tie(setup_.core.self, core_, durable_, jobs_, stored_applied_);
  }

private:
  raft::core boot() const;
  void take(effects& into);

  setup setup_;
  disk durable_, written_;
  log_index stored_applied_ = 1;
  log_index apply_until_ = 1;
  std::vector<log_job> jobs_;
  std::vector<raft::fetch_need> fetches_;
  raft::core core_;
  raft::view flushed_;
};

} // namespace jindou::sim
