#pragma once

#include "cluster/raft/config.hpp"
#include "cluster/raft/election.hpp"
#include "cluster/raft/follower.hpp"
#include "cluster/raft/leader.hpp"
#include "cluster/raft/member_change.hpp"
#include "cluster/raft/output.hpp"
#include "cluster/raft/replica.hpp"
#include "messages/raft/raft.hpp"
#include "messages/raft/raft_peer.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <span>
#include <tuple>
#include <variant>
#include <vector>

namespace jindou::raft {

enum class role : std::uint8_t { follower, pre_candidate, candidate, leader };

/// Why a proposal got no place in the log. It never entered it.
enum class refused : std::uint8_t {
  no,
  not_leader,
  not_ready, ///< the no-op is not applied, or the lead is being transferred
  stale_term,
  too_much
};

struct proposed {
  refused why = refused::no;
  log_index first = 0, last = 0;
};

/// What a core looks like from outside.
struct view {
  raft::role role = raft::role::follower;
  term_t term = 0;
  replica_id vote = 0;
  replica_id leader = 0; // 0 = none known
  bool ready = false;
  log_index snapshot = 0, applied = 0, commit = 0, durable = 0, last = 0;
  std::size_t unapplied_bytes = 0;
  /// Entries and bytes of the job that the next `take` hands out.
  std::size_t open_entries = 0, open_bytes = 0;
};

/// One replica of one group: a value, and a pure function of its inputs. No
/// clock, no disk, no callbacks, no randomness but a seed. Its invariants are
/// checked in every build.
///
/// This class has the rules for terms and for changes of role; the rest is with
/// `follower`, `candidate` and `leader`, which work on one `replica`. A sole
/// voter takes the same way as any other, but waits for no timeout.
class core {
public:
  /// Shape:  `tail` are the entries above `from.applied`, in order;
  ///         `from.first_members` are those in force at `from.applied`.
  core(const config& cfg, const restored& from, std::vector<entry> tail);

  // -- inputs from this node --------------------------------------------------

  /// One step of logical time. A pause may cost ticks and must not give any.
  void tick();

  /// Says whether a proposal of `bytes` would be refused now.
  refused admits(term_t expected, std::size_t bytes) const;

  /// Gives commands their places, one entry each: the next after `last`. The
  /// records are stamped with group, index and term already; moves them out.
  proposed propose(term_t expected, std::span<shared_bytes> commands);

  /// Job `job` and all before it are durable.
  void persisted(std::uint64_t job);

  /// Everything up to `index` is applied. The entries up to `trimmed` leave the
  /// memory, so a peer that lacks them causes a `fetch_need`.
  void applied(log_index index, log_index trimmed = 0);

  /// Answers a `fetch_need`; without entries if they could not be read.
  /// Shape:  `before` is the term of the entry in front of the first.
  void fetched(replica_id to, term_t before, std::span<const entry> entries);

  /// Creates the group on a blank replica. Appends a membership entry and then
  /// `records` in term 1, and starts an election at once. The vote requests
  /// wait until these entries are durable.
  /// Shape: the log ends at index 1 and there are no members. `voters` includes
  /// this replica. Each record has a header with its kind and op.
  void bootstrap(std::vector<member> voters, std::vector<byte_vector> records);

  /// True if this replica is a ready leader, transfers no leadership and has no
  /// uncommitted membership change.
  bool can_change() const;

  /// Appends a membership entry, which takes effect at once. Returns false if
  /// `can_change` is false, or in these cases: the id or node of a new learner
  /// is listed, the group is full, the learner to promote lags or is silent,
  /// the member to remove is the leader or unknown, or no majority of the new
  /// voters responds.
  bool change(const member_change& x);

  /// Reports to a leader that `peer` has applied the log up to `applied`, for
  /// example by installing a snapshot. Replication continues after that index.
  void caught_up(replica_id peer, log_index applied);

  /// Reports that the entry with this index and term is committed, as a
  /// snapshot shows. Returns true if the log has that entry, so that the
  /// snapshot must not be installed. Otherwise the host replaces this core by
  /// one that starts at the snapshot.
  /// Shape: this replica has reached the term in which the snapshot was made.
  /// Its term and vote must be durable no later than the snapshot.
  bool learn_commit(log_index index, term_t term);

  /// Sets the timeouts. A running election timer keeps its deadline.
  void retime(const timeouts& ticks);

  /// Begins to hand the lead to another voter; returns whether it has.
  bool transfer(replica_id to);

  // -- inputs from other replicas ---------------------------------------------

  /// Says whether a peer that keeps the rules can have sent this. What is not
  /// plausible may break an invariant, and must not be taken.
  /// Shape:  entries are consecutive records of this group, with checked crc
  ///         and terms that rise up to that of the message.
  bool plausible(const message& x) const;
  bool plausible(replica_id from, const heartbeat_row& row) const;

  /// Takes a message for this replica.
  void step(message x);

  /// Takes a heartbeat.
  void heard(replica_id from, const heartbeat_row& row);

  /// Stops following `peer` until its next message. The vote delay and the
  /// election timeout continue.
  void forget_leader(replica_id peer);

  /// What was under way to `peer` is lost.
  void unreachable(replica_id peer);

  /// Stops or resumes appends to `peer`. Nothing is queued meanwhile.
  void credit(replica_id peer, bool open);

  // -- output -----------------------------------------------------------------

  /// Returns everything produced since the last call. Appends are made here,
  /// so that one carries all that was proposed meanwhile.
  output take();

  /// Returns what the next beat tells every peer.
  heartbeat_row heartbeat() const;

  // -- observation ------------------------------------------------------------

  view inspect() const;

  /// Returns, at a leader that can tell, an index that covers all committed so
  /// far. The caller must know that the promises of a quorum still hold.
  std::optional<log_index> read_index() const;

  /// Returns an entry that is not applied yet, or one of the cached.
  const entry& entry_at(log_index index) const {
    return self_.log().at(index);
  }

  /// Returns how far a peer's log is known to match; 0 unless this one leads.
  log_index match(replica_id peer) const;

  /// Returns what all roles share.
  const replica& shared() const {
    return self_;
  }

  /// The leader of this term while it is heard, or 0.
  replica_id leader_id() const {
    return leader_;
  }

  bool leads() const {
    return leader_ == self_.id();
  }

  term_t term() const {
    return self_.term();
  }

  log_index last() const {
    return self_.log().last();
  }

  log_index applied_index() const {
    return self_.applied_index();
  }

  /// All that decides what a core does after a `take`, for a search that must
  /// recognise states. A new member of any of its classes belongs in here.
  auto state() const {
    return std::tie(self_, role_, leader_, timer_, blocked_);
  }

private:
  bool enter_term(replica_id from, term_t term, bool binding);
  void dispatch(message x);
  follower& follow(replica_id id);
  void step_down();
  void campaign(ballot kind);
  void tally();

  replica self_;
  std::variant<follower, candidate, leader> role_;
  replica_id leader_ = 0; // of this term, while it is heard
  election_timer timer_;
  std::set<replica_id> blocked_; // peers without credit
};

} // namespace jindou::raft
