#pragma once

#include "cluster/raft/config.hpp"
#include "cluster/raft/job_queue.hpp"
#include "cluster/raft/log.hpp"
#include "cluster/raft/output.hpp"
#include "cluster/raft/quorum.hpp"
#include "messages/basics/bytes.hpp"

#include <cstdint>
#include <tuple>
#include <utility>
#include <vector>

namespace jindou::raft {

/// Returns a record with this kind and body, for `replica::append_own`.
byte_vector own_record(entry_kind kind, byte_span body);

/// The state that a replica has in every role: term, vote, log, members and
/// commit index. Changes take effect in memory immediately and reach the disk
/// later. This class delays messages and the applying of entries until the
/// changes that they depend on are durable.
class replica {
public:
  /// Restores a replica from the state that was loaded from disk.
  /// Shape: `tail` holds the entries after `from.applied`, in order.
  replica(const config& cfg, const restored& from, std::vector<entry> tail);

  // -- for the roles ----------------------------------------------------------

  /// Enters a higher term, or records the vote for the current term.
  void adopt(hard_state hs);

  /// Appends the next entry to the log. `log_time` is the timestamp that the
  /// leader wrote into the entry's header.
  void append(entry x, std::uint64_t log_time);

  /// Appends an entry that this replica creates itself. `rec` is a record with
  /// its kind in the header. The entry gets the timestamp of the previous
  /// entry, so that a briefly wrong clock cannot affect later timestamps.
  void append_own(byte_vector rec, term_t term);

  /// Appends an entry that sets the members to `all`.
  void append_members(std::vector<member> all, term_t term);

  /// Removes all entries with an index of `from` or higher. None of them may be
  /// committed. Membership changes among them are rolled back.
  void truncate(log_index from);

  /// Raises the commit index to `index`. A lower value is ignored.
  void commit_to(log_index index);

  /// Sends `x` without waiting for the disk. Sets its sender, and sets its term
  /// if that is 0.
  void send(message x);

  /// Sends `x` when the term, the vote and the log up to `index` are durable.
  /// The message is dropped if the term changes before that.
  void send_when_durable(message x, log_index index = 0);

  void fetch(const fetch_need& x) {
    out_.fetch.push_back(x);
  }

  void announce(enum event::what what) {
    out_.events.push_back({what, hs_.term});
  }

  // -- for the host, documented in `core` -------------------------------------

  void tick() {
    jobs_.tick();
  }

  void retime(const timeouts& ticks) {
    config_.ticks = ticks;
  }

  void persisted(std::uint64_t job);
  void applied(log_index index, log_index trimmed);
  output take();

  // -- accessors --------------------------------------------------------------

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

  /// Returns the membership as of the applied index.
  const membership& applied_members() const {
    return memberships_.front();
  }

  log_index commit() const {
    return commit_;
  }

  log_index applied_index() const {
    return applied_;
  }

  /// Returns the timestamp that the leader gave to the newest log entry.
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

  /// Returns the fields by which tests that explore all states recognise a
  /// state (see `core::state`).
  auto state() const {
    return std::tie(hs_, hs_job_, log_, jobs_, memberships_, commit_,
                    apply_requested_, log_time_, held_);
  }

private:
  void use_newest_members();
  void check() const;

  config config_;
  hard_state hs_;
  // The number of the disk write that stores the current term and vote.
  std::uint64_t hs_job_ = 0;
  // The applied membership, and then those of all later membership entries.
  std::vector<membership> memberships_;
  raft::quorum quorum_; // It always has the last of `memberships_`.
  raft::log log_;
  job_queue jobs_;
  log_index commit_;
  log_index
    apply_requested_; // The last index that `take` has returned for applying.
  log_index applied_;
  std::uint64_t log_time_;
  // The outgoing messages that wait for the disk, each with the number of the
  // disk write that must finish first.
  std::vector<std::pair<std::uint64_t, message>> held_;
  output out_;
};

} // namespace jindou::raft
