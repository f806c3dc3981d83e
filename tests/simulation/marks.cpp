#include "tests/simulation/marks.hpp"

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
  learner_leads,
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
  "learner_leads",
  "crash_loses_vote",
  "crash_loses_bootstrap",
  "crash_after_bootstrap",
};

} // namespace

void marks::arrives(const node& at, const packet& x) {
  if (x.heartbeat)
    return;
  const auto& m = x.message;
  const auto& log = at.written();
  auto v = at.core().inspect();
  auto stands = v.role == raft::role::candidate && m.term == v.term;
  if (m.kind == raft::message::what::append) {
    note(candidate_hears_leader, stands);
    note(append_of_old_term, m.term < v.term);
    note(stale_append,
         m.term == v.term && m.index + m.entries.size() < v.commit);
  } else if (m.kind == raft::message::what::vote) {
    note(rival_candidates, stands);
    note(transfer_vote, m.transfer);
    note(learner_asked_to_vote, at.learner());
  } else if (m.kind == raft::message::what::pre_vote) {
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
  note(learner_leads, leads && who.id() != 1
                        && who.written().bootstrapped_by(v.last)
                        && !who.written().bootstrapped_by(v.commit));
}

void marks::crashes(const node& who) {
  auto v = who.core().inspect();
  const auto& kept = who.durable();
  note(crash_loses_vote, v.vote != 0 && v.vote != kept.hard_state().vote);
  if (who.id() == 1 && who.written().bootstrapped_by(v.last)) {
    note(crash_loses_bootstrap, !kept.bootstrapped_by(v.last));
    note(crash_after_bootstrap,
         kept.bootstrapped_by(v.last) && !kept.bootstrapped_by(v.commit));
  }
}

std::string marks::missed() const {
  std::string res;
  for (std::size_t i = 0; i < mark_count; ++i)
    if (!seen_[i])
      res.append(mark_names.at(i)).push_back('\n');
  return res;
}

} // namespace jindou::sim
