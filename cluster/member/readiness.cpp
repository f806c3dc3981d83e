#include "cluster/member/readiness.hpp"

#include "cluster/host_options.hpp"

#include <algorithm>
#include <utility>

namespace jindou::cluster {

namespace {

/// A group counts as not ready after this long without a read lease. It is
/// longer than an election. Otherwise the failure of one node would make all
/// other nodes report "not ready" to the load balancer.
constexpr std::int64_t unready_after_ms = 2'000;

} // namespace

void readiness::note(group_id group, const sample& x, std::int64_t now) {
  auto& of = groups_[group];
  of.last = x;
  if (x.has_read_lease)
    of.lease_held_at = now;
  if (x.applied >= of.named) {
    of.named = x.commit;
    of.named_at = now;
    of.behind = of.behind && !x.has_read_lease && x.applied < x.commit;
  } else if (now - of.named_at >= request_deadline_ms) {
    of.behind = true;
  }
}

void readiness::judge(std::int64_t now) {
  now_ = now;
  if (started_at_ == long_ago)
    started_at_ = now;
  std::size_t leases = 0;
  // True if this node is the only voter, so that clients have no other node to
  // use.
  auto alone = true;
  auto hindered = false;
  auto caught_up = true;
  ready_ = 0;
  for (const auto& x : groups_) {
    leases += x.last.has_read_lease ? 1 : 0;
    ready_ += lack_of(x) == lack::none ? 1U : 0U;
    alone = alone && (x.last.sole_voter || x.last.quarantined);
    hindered = hindered || x.last.quarantined || x.last.learner
               || x.last.copying || x.behind;
    caught_up = caught_up && lack_of(x) != lack::entries;
  }
  if (leases > groups_.size() / 2)
    most_leases_held_at_ = now;
  // A node that already serves keeps its clients while a group lags briefly.
  serves_ = alone ? leases > 0
                  : !hindered && (serves_ || caught_up)
                      && now - most_leases_held_at_ < request_deadline_ms;
}

readiness::lack readiness::lack_of(const of_group& x) const {
  if (x.last.quarantined)
    return lack::quarantined;
  if (x.last.copying)
    return lack::snapshot;
  if (x.last.learner)
    return lack::learner;
  if (!x.behind && now_ - x.lease_held_at < unready_after_ms)
    return lack::none;
  return x.last.has_leader ? lack::entries : lack::leader;
}

bool readiness::given_up(group_id group) const {
  const auto& x = groups_[group];
  auto waited = now_ - std::max(x.lease_held_at, started_at_);
  return serves_
         && (x.last.quarantined
             || (!x.last.has_leader && waited >= request_deadline_ms));
}

std::string readiness::not_ready() const {
  std::string res;
  for (auto [what, words] : {std::pair{lack::quarantined, "set aside"},
                             {lack::snapshot, "receiving a snapshot"},
                             {lack::learner, "not yet a member"},
                             {lack::leader, "no leader"},
                             {lack::entries, "catching up"}}) {
    auto count = std::ranges::count(
      groups_, what, [this](const of_group& x) { return lack_of(x); });
    if (count > 0)
      res += std::string{res.empty() ? "" : ", "} + words + " in "
             + std::to_string(count) + " of " + std::to_string(groups_.size())
             + " groups";
  }
  return res.empty() && !serves_ ? "no steady contact with the leaders" : res;
}

} // namespace jindou::cluster
