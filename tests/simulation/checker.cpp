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

bool is_voter(const raft::member& x) {
  return x.role == raft::member_role::voter;
}

bool majority_has(std::span<const node* const> all, const raft::membership& of,
                  log_index index, std::uint64_t prefix) {
  auto copies = std::ranges::count_if(of.all, [&](const raft::member& x) {
    return is_voter(x) && all[x.node - 1]->stores(x.id, index, prefix);
  });
  return 2 * copies > std::ranges::count_if(of.all, is_voter);
}

/// Returns the number of voters of `x` that are no voters in `y`.
std::ptrdiff_t voters_only_in(const raft::membership& x,
                              const raft::membership& y) {
  return std::ranges::count_if(x.all, [&](const raft::member& m) {
    return is_voter(m) && std::ranges::count(y.all, m) == 0;
  });
}

} // namespace

void checker::check(std::span<const node* const> all, const node& who,
                    const effects& did) {
  check_votes(did);
  check_log(who, did);
  if (did.after.role == raft::role::leader)
    check_leader(who, did);
  check_commit(all, who, did);
  check_members(who, did);
  if (auto index = who.core().read_index(); index && *index < committed())
    require(commits_[*index].in_term > did.after.term,
            "I10: a read index covers all commits up to its term");
}

std::optional<raft::membership>
checker::settled_members(std::span<const node* const> all) const {
  auto index = committed();
  for (auto x : all)
    if (const auto& log = x->durable();
        index > 1 && log.prefix(index) == commits_.back().prefix
        && number_pair{log.at(index).term, index} >= newest_change_)
      return log.members_at(index);
  return {};
}

void checker::check_members(const node& who, const effects& did) {
  const auto& log = who.written();
  const auto& self = who.core().shared();
  const auto& newest = log.members_at(log.last());
  require(self.quorum().members() == newest.all
            && self.quorum().at() == newest.at,
          "I9: a replica uses the newest membership in its log");
  require(self.applied_members() == log.members_at(did.after.applied),
          "I9: the applied membership is that of the applied entries");
  if (did.appended == 0 || newest.at < did.appended)
    return;
  newest_change_
    = std::max(newest_change_, number_pair{log.at(newest.at).term, newest.at});
  const auto& former = log.members_at(newest.at - 1);
  require(former.at <= committed(), "I9: at most one change is uncommitted");
  require(former.all.empty()
            || voters_only_in(former, newest) + voters_only_in(newest, former)
                 <= 1,
          "I9: a change adds or removes at most one voter");
}

void checker::check_votes(const effects& did) {
  for (const auto& sent : did.send)
    if (const auto& x = sent.message;
        x.kind == raft::message::what::voted && x.granted)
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
    // The leader may have changed the members between the commit and the flush.
    auto held_by = [&](log_index at) {
      return majority_has(all, log.members_at(at), i, log.prefix(i));
    };
    require(held_by(log.last())
              || (did.before.role == raft::role::leader && i <= did.before.last
                  && held_by(did.before.last)),
            "I7: what commits is on the disks of a quorum");
    commits_.push_back({log.prefix(i), did.after.term});
  }
}

} // namespace jindou::sim
