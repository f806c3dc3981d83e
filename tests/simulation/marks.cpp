#include "tests/simulation/marks.hpp"

#include <algorithm>
#include <array>

namespace jindou::sim {

namespace {

enum mark : std::size_t {
  longer_log_loses,
  rival_candidates,
  candidate_hears_leader,
  append_of_old_term,
  stale_append,
  learner_asked_to_vote,
  transfer_vote,
  tail_truncated,
  truncated_with_jobs_open,
  commit_ahead_of_leaders_disk,
  leader_gives_up,
  fetch_from_store,
  change_rolled_back,
  leader_inherits_change,
  unlisted_candidate,
  seven_voters,
  shrunk_to_one,
  replacement_leads,
  snapshot_onto_short_log,
  snapshot_onto_conflict,
  snapshot_onto_matching_log,
  snapshot_late,
  crash_loses_change,
  crash_loses_vote,
  crash_loses_bootstrap,
  crash_after_bootstrap,
  mark_count,
};

constexpr std::array<const char*, mark_count> mark_names{
  "longer_log_loses",
  "rival_candidates",
  "candidate_hears_leader",
  "append_of_old_term",
  "stale_append",
  "learner_asked_to_vote",
  "transfer_vote",
  "tail_truncated",
  "truncated_with_jobs_open",
  "commit_ahead_of_leaders_disk",
  "leader_gives_up",
  "fetch_from_store",
  "change_rolled_back",
  "leader_inherits_change",
  "unlisted_candidate",
  "seven_voters",
  "shrunk_to_one",
  "replacement_leads",
  "snapshot_onto_short_log",
  "snapshot_onto_conflict",
  "snapshot_onto_matching_log",
  "snapshot_late",
  "crash_loses_change",
  "crash_loses_vote",
  "crash_loses_bootstrap",
  "crash_after_bootstrap",
};

} // namespace

void marks::arrives(const node& at, const packet& x) {
  if (x.heartbeat || x.applied != 0 || x.message.to != at.id())
    return;
  const auto& m = x.message;
  const auto& log = at.written();
  auto v = at.core().inspect();
  auto stands = v.role == raft::role::candidate && m.term == v.term;
  const auto& members = at.core().shared().quorum();
  if (x.snapshot) {
    auto index = x.snapshot->index;
    auto needed = m.term <= v.term && index > v.commit;
    auto matches = log.prefix(index) == x.snapshot->digest;
    note(snapshot_late, index < v.commit);
    note(snapshot_onto_short_log, needed && index > v.last);
    note(snapshot_onto_conflict, needed && index <= v.last && !matches);
    note(snapshot_onto_matching_log, needed && index < v.last && matches);
  } else if (m.kind == raft::message::what::append) {
    note(candidate_hears_leader, stands);
    note(append_of_old_term, m.term < v.term);
    note(stale_append,
         m.term == v.term && m.index + m.entries.size() < v.commit);
  } else if (m.kind == raft::message::what::vote) {
    note(rival_candidates, stands);
    note(transfer_vote, m.transfer);
    note(learner_asked_to_vote,
         members.contains(at.id()) && !members.is_voter(at.id()));
  } else if (m.kind == raft::message::what::pre_vote) {
    note(unlisted_candidate, v.ready && !members.contains(m.from));
    note(longer_log_loses,
         m.index > log.last() && m.log_term < log.at(log.last()).term);
  }
}

void marks::flushed(const node& who, const effects& did) {
  const auto& v = did.after;
  auto leads = v.role == raft::role::leader;
  auto led = did.before.role == raft::role::leader;
  note(tail_truncated, did.truncated != 0);
  note(truncated_with_jobs_open,
       did.truncated != 0 && did.before.durable < did.before.last);
  note(commit_ahead_of_leaders_disk, leads && v.commit > v.durable);
  note(leader_gives_up, led && !leads && v.term == did.before.term);
  note(fetch_from_store, who.fetching());
  const auto& members = who.core().shared().quorum();
  auto changed = std::ranges::count(did.events, raft::event::what::members,
                                    &raft::event::what)
                 > 0;
  note(change_rolled_back, changed && members.at() < did.truncated);
  note(leader_inherits_change, leads && !led && members.at() > v.commit);
  note(seven_voters,
       members.at() > 1
         && std::ranges::count(members.members(), raft::member_role::voter,
                               &raft::member::role)
              == 7);
  note(shrunk_to_one, who.id() != 1 && who.core().shared().sole_voter());
  note(replacement_leads, leads && who.id() != who.number());
}

void marks::crashes(const node& who) {
  auto v = who.core().inspect();
  const auto& kept = who.durable();
  note(crash_loses_vote, v.vote != 0 && v.vote != kept.hard_state().vote);
  auto at = who.core().shared().quorum().at();
  auto bootstraps = who.id() == 1 && at == 2 && v.commit == 1;
  note(crash_loses_bootstrap, bootstraps && kept.last() == 1);
  note(crash_after_bootstrap, bootstraps && kept.last() > 1);
  note(crash_loses_change, v.role == raft::role::leader && at > kept.last());
}

std::string marks::missed() const {
  std::string res;
  for (std::size_t i = 0; i < mark_count; ++i)
    if (!seen_[i])
      res.append(mark_names.at(i)).push_back('\n');
  return res;
}

} // namespace jindou::sim
