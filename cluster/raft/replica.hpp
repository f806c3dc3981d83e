#pragma once

#include "cluster/raft/config.hpp"
#include "cluster/raft/job_queue.hpp"
#include "cluster/raft/log.hpp"
#include "cluster/raft/output.hpp"
#include "cluster/raft/quorum.hpp"

#include <cstdint>
#include <optional>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// What a replica has in every role: term, vote, log, members, commit index.
/// Changes count in memory at once and reach the disk later; this class holds
/// back whatever must not be said or applied until they have.
class replica {
public:
  /// Shape:  as for `core`.
  replica(const config& cfg, const restored& from, std::vector<entry> tail);

  // -- for the roles ----------------------------------------------------------

  /// Enters a later term, or casts the vote of this one.
  void adopt(hard_state hs);

  /// Adds the next entry, whose head has this `log_time`.
  void append(entry x, std::uint64_t log_time);

  /// Drops the entries at and above `from`, none of which is committed.
  void cut(log_index from);

  /// Raises the commit index to `index`, unless it is there already.
  void commit_to(log_index index);

  /// Sends at once. Fills in the sender and, if `x` has none, the term.
  void send(message x);

  /// Sends when term, vote and the log up to `index` are durable; never, if
  /// the term ends before.
  void send_when_durable(message x, log_index index = 0);

  void fetch(const fetch_need& x) {
    out_.fetch.push_back(x);
  }

  void announce(enum event::what what) {
    out_.events.push_back({what, hs_.term});
  }

  // -- for the host, as in `core` ---------------------------------------------

  void tick() {
    jobs_.tick();
  }

  void persisted(std::uint64_t job);
  void applied(log_index index);
  output take();

  // -- observation ------------------------------------------------------------

  const config& cfg() const {
    return config_;
  }

  replica_id id() const {
    return config_.self;
  }

  term_t term() const {
    return hs_.term;
  }

  replica_id vote() const {
    return hs_.vote;
  }

  const raft::log& log() const {
    return log_;
  }

  const job_queue& jobs() const {
    return jobs_;
  }

  const raft::quorum& quorum() const {
    return quorum_;
  }

  log_index commit() const {
    return commit_;
  }

  log_index applied_index() const {
    return applied_;
  }

  /// log_time of the newest entry.
  std::uint64_t log_time() const {
    return log_time_;
  }

  bool hard_state_durable() const {
    return hs_job_ <= jobs_.persisted();
  }

  bool disk_hangs() const {
    return jobs_.waited() >= config_.ticks.disk;
  }

  bool sole_voter() const {
    return quorum_.agrees([this](replica_id x) { return x == id(); });
  }

  /// Index of a founding entry that is not durable here yet, or 0.
  log_index bootstrap_at() const {
    return bootstrap_ ? bootstrap_->at : 0;
  }

  /// See `core::state`.
  auto state() const {
    return std::tie(hs_, hs_job_, log_, jobs_, quorum_, bootstrap_, commit_,
                    ordered_, log_time_, held_);
  }

private:
  void check() const;

  config config_;
  hard_state hs_;
  std::uint64_t hs_job_ = 0; // writes hs_
  raft::quorum quorum_;
  std::optional<membership> bootstrap_;
  raft::log log_;
  job_queue jobs_;
  log_index commit_;
  log_index ordered_; // handed out for applying
  log_index applied_;
  std::uint64_t log_time_;
  std::vector<std::pair<std::uint64_t, message>> held_; // each until that job
  output out_;
};

} // namespace jindou::raft
