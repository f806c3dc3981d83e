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

/// What a node is started with. Nodes are numbered from 1.
struct setup {
  std::size_t nodes = 3;
  /// Node 1 begins as the sole voter, the others as its guests.
  bool guests = false;
  /// Runs of terms that the store remembers of applied entries.
  std::size_t term_runs = 64;
  raft::config core{};
};

/// A log with term and vote, as jobs leave it. Entry 1 is the snapshot.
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

  /// Returns a hash of everything up to `index`, or 0 beyond the end.
  std::uint64_t prefix(log_index index) const {
    return index <= last() ? prefixes_.at(index - 1) : 0;
  }

  /// Says whether the founding entry stands at or below `index`.
  bool founded_by(log_index index) const {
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

/// A message, or a beat for which `message` says only from whom and to whom.
struct packet {
  raft::message message;
  std::optional<raft::heartbeat_row> heartbeat{};

  auto state() const {
    return std::tie(message, heartbeat);
  }
};

/// What a node has done from one flush to the next.
struct effects {
  raft::view before, after;
  std::vector<packet> send;
  std::vector<raft::event> events;
  /// The lowest index that was appended, and that was cut; 0 = none.
  log_index appended = 0, cut = 0;
};

/// A core with all that its host does for it, as a value. Whoever drives it
/// decides when the disk, the applier and the reader get on.
class node {
public:
  /// Shape:  `terms` are those of the entries from 2 on that it finds on disk.
  node(const setup& with, replica_id id, const std::vector<term_t>& terms = {});

  /// Loses memory and unfinished jobs. The store's applied index may lag.
  void restart(log_index applied);

  void receive(packet x);
  raft::refused propose(std::size_t body_bytes);

  /// Finishes the oldest job, if there is one.
  void persist();

  /// Applies all that was ordered.
  void apply();

  /// Answers all fetches; with nothing, unless the store is `readable`.
  void fetch(bool readable = true);

  /// Takes the core's output.
  effects flush();

  /// Flushes, applies, fetches and, unless the disk is `slow`, persists, until
  /// nothing is left to do.
  effects settle(bool slow);

  packet heartbeat(replica_id to) const {
    return {{.from = id(), .to = to}, core_.heartbeat()};
  }

  /// Returns all nodes as voters.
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

  /// What survives a crash.
  const disk& durable() const {
    return durable_;
  }

  /// What the disk will have when all jobs are done.
  const disk& written() const {
    return written_;
  }

  std::size_t jobs() const {
    return jobs_.size();
  }

  bool learner() const {
    return setup_.guests && id() != 1 && !durable_.founded_by(durable_.last());
  }

  bool applying() const {
    return ordered_ > core_.applied_index();
  }

  bool fetching() const {
    return !fetches_.empty();
  }

  /// Shape:  after `settle`.
  auto state() const {
    return std::tie(setup_.core.self, core_, durable_, jobs_, stored_applied_);
  }

private:
  raft::core boot() const;
  void take(effects& into);

  setup setup_;
  disk durable_, written_;
  log_index stored_applied_ = 1;
  log_index ordered_ = 1;
  std::vector<log_job> jobs_;
  std::vector<raft::fetch_need> fetches_;
  raft::core core_;
  raft::view flushed_;
};

} // namespace jindou::sim
