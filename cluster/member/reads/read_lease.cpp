#include "cluster/member/reads/read_lease.hpp"

#include "messages/basics/mutant.hpp"

#include <algorithm>

namespace jindou::cluster {

namespace {

/// The maximum number of received read leases that are not valid yet, because
/// this node must first apply more entries. Each heartbeat can carry a lease,
/// and this many regular heartbeats arrive during one lease.
constexpr std::size_t pending_grants_max = 8;

} // namespace

read_lease::read_lease(std::size_t members, member_place self,
                       read_lease_times times)
    : times_(times), self_(self) {
  auto all = static_cast<std::uint8_t>((1U << members) - 1);
  seats_ = {all, all, members};
  JINDOU_MUTANT_POINT("silent-wait-short", times_.silence = times_.duration);
}

void read_lease::forget(member_place who) {
  members_[who] = {.granted_at = members_[who].granted_at};
}

// -- leader only --------------------------------------------------------------

void read_lease::lead(raft::term_t term, std::int64_t now) {
  if (std::exchange(term_, term) == term)
    return;
  JINDOU_MUTANT_POINT("wait-not-from-votes", now = long_ago);
  elected_at_ = now;
  for (auto& x : members_)
    x = {.applied = x.applied,
         .visible_index = x.visible_index,
         .granted_at = now};
}

void read_lease::answered(member_place from, std::int64_t sent) {
  members_[from].answered = std::max(members_[from].answered, sent);
}

std::int64_t read_lease::leader_lease_end() const {
  std::array<std::int64_t, cluster_members_max> times{};
  times.fill(long_ago);
  for (std::size_t i = 0; i < members_.size(); ++i)
    if (i != self_ && (seats_.voters >> i & 1) != 0)
      times[i] = members_[i].answered;
  // A majority consists of the leader and this many followers.
  auto followers = seats_.voter_count / 2;
  auto sent = long_ago;
  for (auto x : times)
    if (x > sent
        && std::cmp_greater_equal(
          std::ranges::count_if(times, [x](auto y) { return y >= x; }),
          followers))
      sent = x;
  return sent + times_.duration;
}

bool read_lease::expired(std::optional<member_place> who,
                         std::int64_t now) const {
  return now - (who ? members_[*who].granted_at : elected_at_)
         >= times_.silence;
}

void read_lease::renew(raft::log_index commit, std::int64_t now) {
  until_ = std::max(until_, leader_lease_end());
  excuse(expired_members(now), commit);
}

grant read_lease::give(member_place to, raft::log_index commit,
                       std::int64_t heard, std::int64_t now, bool is_slow) {
  JINDOU_MUTANT_POINT("trust-unanswered", answered(to, now));
  auto& x = members_[to];
  if (x.applied >= x.owed) {
    x.owed = commit;
    x.owed_since = now;
  }
  auto lags = now - x.owed_since > (is_slow ? times_.slow_lag : times_.lag);
  grant res{term_, commit,
            lags ? 0 : std::max<std::int64_t>(leader_lease_end() - now, 0),
            expired_members(now), visible_index()};
  if (res.ms > 0)
    x.granted_at = std::max(x.granted_at, heard);
  return res;
}

std::uint8_t read_lease::expired_members(std::int64_t now) const {
  unsigned res = 0;
  for (std::size_t i = 0; i < members_.size(); ++i)
    if (i != self_ && now - members_[i].granted_at >= times_.silence)
      res |= 1U << i;
  return static_cast<std::uint8_t>(res);
}

// -- all members --------------------------------------------------------------

void read_lease::take(const grant& x, raft::term_t term, std::int64_t sent) {
  // Ignore a lease from the leader of an earlier term. Before a restart, this
  // node may have reported a higher applied index than that leader knows about.
  JINDOU_MUTANT_POINT("trust-of-old-term", term = x.term);
  if (x.term < term)
    return;
  excuse(x.excused, x.commit);
  excuse(UINT8_MAX, x.visible_index);
  if (x.ms <= 0)
    return;
  if (pending_.size() == pending_grants_max)
    pending_.pop_back();
  pending_.emplace_back(x.commit, sent + std::min(x.ms, times_.duration));
  JINDOU_MUTANT_POINT("trust-before-applied", pending_.back().first = 0);
  applied(self_, members_[self_].applied);
}

void read_lease::applied(member_place who, raft::log_index index) {
  members_[who].applied = index;
  members_[who].visible_index = std::max(members_[who].visible_index, index);
  if (who != self_)
    return;
  for (auto [needed, until] : pending_)
    if (needed <= index)
      until_ = std::max(until_, until);
  std::erase_if(pending_, [index](auto x) { return x.first <= index; });
}

void read_lease::excuse(std::uint8_t who, raft::log_index index) {
  for (std::size_t i = 0; i < members_.size(); ++i)
    if ((who >> i & 1) != 0)
      members_[i].visible_index = std::max(members_[i].visible_index, index);
}

raft::log_index read_lease::visible_index() const {
  auto res = members_[self_].applied;
  JINDOU_MUTANT_POINT("in-force-when-committed", return res);
  for (std::size_t i = 0; i < members_.size(); ++i)
    if ((seats_.readers >> i & 1) != 0)
      res = std::min(res, members_[i].visible_index);
  return res;
}

} // namespace jindou::cluster
