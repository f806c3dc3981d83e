#include "tests/simulation/checker.hpp"

#include "tests/simulation/report.hpp"

#include <algorithm>
#include <cstddef>

namespace jindou::sim {

namespace {

/// Returns true if `key` has never had a value other than `value`. The first
/// call for a key stores the value in `seen`.
template <class Map>
bool always(Map& seen, typename Map::key_type key, std::uint64_t value) {
  return seen.try_emplace(key, value).first->second == value;
}

bool majority_has(std::span<const node* const> voters, log_index index,
                  std::uint64_t prefix) {
  std::size_t copies = 0;
  for (auto x : voters)
    if (x->durable().prefix(index) == prefix)
      ++copies;
  return 2 * copies > voters.size();
}

} // namespace

void checker::check(std::span<const node* const> all, const node& who,
                    const effects& did) {
  check_votes(did);
  check_log(who, did);
  if (did.after.role == raft::role::leader)
    check_leader(who, did);
  check_commit(all, who, did);
  const auto& bootstrap_disk = all.front()->durable();
  if (who.id() != 1 && who.written().bootstrapped_by(did.after.last))
    require(bootstrap_disk.bootstrapped_by(bootstrap_disk.last()),
            "I9: the founder can act alone no more when others can act");
  if (auto index = who.core().read_index(); index && *index < committed())
    require(commits_[*index].in_term > did.after.term,
            "I10: a read index covers all commits up to its term");
}

void checker::check_votes(const effects& did) {
  for (const auto& [x, heartbeat] : did.send)
    if (x.kind == raft::message::what::voted && x.granted)
      require(always(votes_, {x.from, x.term}, x.to), "I8: one vote per term");
}

void checker::check_leader(const node& who, const effects& did) {
  auto term = did.after.term;
  if (did.before.role == raft::role::leader && did.before.term == term)
    return require(did.truncated == 0, "I2: a leader's log only grows");
  require(leaders_.emplace(term, who.id()).second, "I1: one leader per term");
  require(always(votes_, {who.id(), term}, who.id()), "I8: one vote per term");
  auto index = committed();
  while (commits_[index - 1].in_term >= term)
    --index;
  require(who.written().prefix(index) == commits_[index - 1].prefix,
          "I4: a new leader has all that earlier terms committed");
}

void checker::check_log(const node& who, const effects& did) {
  require(did.truncated == 0 || did.truncated > did.before.commit,
          "I6: nothing committed is cut");
  const auto& log = who.written();
  for (auto i = did.appended; i != 0 && i <= log.last(); ++i)
    require(always(prefixes_, {i, log.at(i).term}, log.prefix(i)),
            "I3: logs with one entry in common are equal up to it");
}

void checker::check_commit(std::span<const node* const> all, const node& who,
                           const effects& did) {
  const auto& log = who.written();
  auto index = did.after.commit;
  require(index >= did.before.commit && index <= log.last(),
          "I6: the commit index rises, within the log");
  auto known = std::min(index, committed());
  require(log.prefix(known) == commits_[known - 1].prefix,
          "I5: all commit the same entry at an index");
  for (auto i = known + 1; i <= index; ++i) {
    auto voters = learners_ && !log.bootstrapped_by(i) ? all.first(1) : all;
    require(majority_has(voters, i, log.prefix(i)),
            "I7: what commits is on the disks of a quorum");
    commits_.push_back({log.prefix(i), did.after.term});
  }
}

} // namespace jindou::sim
