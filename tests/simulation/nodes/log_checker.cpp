#include "tests/simulation/nodes/log_checker.hpp"

#include "messages/log/record.hpp"
#include "tests/simulation/report.hpp"

#include <algorithm>

namespace jindou::sim::nodes {

namespace {

std::uint32_t crc_of(const raft::entry& x) {
  return record::peek(x.bytes.span()).crc;
}

} // namespace

// -- disks --------------------------------------------------------------------

void log_checker::disk_image::execute(const log_job& job) {
  if (job.vote) {
    require(job.vote->term > vote.term || *job.vote == vote
              || (job.vote->term == vote.term && vote.vote == 0),
            "I8: one vote per term");
    vote = *job.vote;
  }
  if (job.cut_from) {
    require(*job.cut_from > bootstrap, "I9: the founding entry is never cut");
    log.resize(std::min(log.size(), *job.cut_from));
  }
  for (const auto& x : job.append) {
    require(x.index == log.size(), "H: entries follow the end of the log");
    log.push_back(crc_of(x));
    if (x.kind == raft::entry_kind::membership)
      require(std::exchange(bootstrap, x.index) == 0,
              "I9: a group is founded once");
  }
}

bool log_checker::disk_image::equals(
  const storage::replica_start& found) const {
  return found.row.hard_state == vote && found.last() + 1 == log.size()
         && std::all_of(found.tail.begin(), found.tail.end(),
                        [this](const auto& x) {
                          return has(x.entry.index, crc_of(x.entry));
                        });
}

void log_checker::written(node_id node, const log_job& job) {
  auto& at = replicas_[node];
  require(!at.retired, "I12: a lost replica neither votes nor gets entries");
  require(!job.cut_from || *job.cut_from > at.applied,
          "I6: nothing applied is cut");
  at.disk.execute(job);
  const auto& log = at.disk.log;
  time_.note(
    node, "group # is durable up to # in term #, cut #",
    {group_, log.size() - 1, at.disk.vote.term, job.cut_from.value_or(0)});
  time_.mark("tail cut", job.cut_from.has_value());
  for (const auto& x : job.append) {
    auto link = std::uint64_t{log[x.index]} << 32 | log[x.index - 1];
    require(links_.try_emplace({x.index, x.term}, link).first->second == link,
            "I3: logs with one entry in common are equal up to it");
  }
  require(!has_bootstrap_entry(node) || has_bootstrap_entry(1),
          "I9: the founder can act alone no more when others can act");
}

void log_checker::write_failed(node_id node, const log_job& job) {
  replicas_[node].maybe_written.push_back(job);
}

void log_checker::started(node_id node, const storage::replica_start& found) {
  auto& at = replicas_[node];
  auto maybe_written = std::exchange(at.maybe_written, {});
  if (!at.disk.equals(found)) {
    time_.mark("unanswered write survives");
    for (const auto& job : maybe_written)
      written(node, job);
  }
  require(at.disk.equals(found), "I7: a start finds all that was durable");
  at.view = {};
  at.view.commit = at.applied = found.cut.applied;
  require(at.applied < digests_.size()
            && digests_[at.applied] == found.cut.digest,
          "V8: a cut has the digest of its index");
  time_.mark("start in the middle of the founding",
             has_bootstrap_entry(node) && !bootstrap_committed_);
}

// -- Raft cores ---------------------------------------------------------------

void log_checker::observe(node_id node, const raft::core& core) {
  if (replicas_[node].retired)
    return;
  auto now = core.inspect();
  auto before = std::exchange(replicas_[node].view, now);
  auto same = before.role == now.role && before.term == now.term;
  if (!same)
    time_.note(
      node, "group # has role # in term #, log up to #",
      {group_, static_cast<std::uint64_t>(now.role), now.term, now.last});
  if (now.role == raft::role::leader && same)
    require(now.last >= before.last, "I2: a leader's log only grows");
  else if (now.role == raft::role::leader)
    check_leader(node, core);
  require(now.commit >= before.commit && now.commit <= now.last,
          "I6: the commit index rises, within the log");
  for (auto i = before.commit + 1; i <= now.commit; ++i)
    check_commit(core.entry_at(i), now.term);
}

void log_checker::check_leader(node_id node, const raft::core& core) {
  require(leaders_.emplace(core.term(), node).second,
          "I1: one leader per term");
  auto i = committed();
  while (commits_[i].in_term >= core.term())
    --i;
  require(
    i <= core.applied_index()
      || (i <= core.last() && crc_of(core.entry_at(i)) == commits_[i].crc),
    "I4: a new leader has all that earlier terms committed");
}

void log_checker::check_commit(const raft::entry& x, term_t term) {
  auto crc = crc_of(x);
  if (x.index <= committed())
    return require(commits_[x.index].crc == crc,
                   "I5: all commit the same entry at an index");
  bootstrap_committed_
    = bootstrap_committed_ || x.kind == raft::entry_kind::membership;
  auto voters = bootstrap_committed_ ? time_.plan.nodes : 1;
  std::uint32_t copies = 0;
  for (node_id id = 1; id <= voters; ++id)
    copies += replicas_[id].disk.has(x.index, crc) ? 1 : 0;
  require(2 * copies > voters, "I7: what commits is on the disks of a quorum");
  commits_.push_back({crc, term});
}

// -- applied state ------------------------------------------------------------

bool log_checker::applied(node_id node, const record::head& entry,
                          std::uint64_t digest) {
  auto& at = replicas_[node];
  auto i = entry.index;
  require(i == ++at.applied && i <= committed() && commits_[i].crc == entry.crc,
          "V7: a node applies what is committed, all of it, in order");
  require(at.disk.has(i, entry.crc), "H: only what is durable here is applied");
  auto first = i == digests_.size();
  if (first)
    digests_.push_back(digest);
  require(digests_[i] == digest, "V8: equal index, equal digest");
  return first;
}

} // namespace jindou::sim::nodes
