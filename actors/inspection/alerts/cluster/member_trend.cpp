#include "actors/inspection/alerts/cluster/member_trend.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

constexpr std::int64_t outage_window_ms = 300'000;
constexpr std::int64_t progress_timeout_ms = 60'000;

} // namespace

bool has_job(const raft_snapshot::member& x) {
  return x.copy.groups_left > 0
         || (x.listed.state != member_state::active
             && x.listed.state != member_state::lost);
}

const char* job_of(const raft_snapshot::member& x) {
  if (x.listed.state == member_state::leaving)
    return "remove";
  if (x.listed.state == member_state::awaited
      || x.listed.state == member_state::joining)
    return x.listed.replacing ? "replace" : "add";
  return has_job(x) ? "rebuild" : "";
}

const std::string& blocker_of(const raft_snapshot::member& x) {
  return x.blocked.empty() ? x.copy.blocked : x.blocked;
}

member_health member_trend::history::add(const raft_snapshot::member& x,
                                         std::int64_t now_ms) {
  if (std::exchange(alive, x.alive) && !x.alive) {
    ++outages;
    recent_outages_ms.push_back(now_ms);
  }
  std::erase_if(recent_outages_ms,
                [=](auto at) { return now_ms - at >= outage_window_ms; });
  const std::tuple now{x.listed.state, x.votes_in, x.copy.groups_left,
                       x.copy.bytes_left};
  if (std::exchange(progress, now) != now || !has_job(x))
    progress_ms = now_ms;
  member_health res{x.listed.node(), outages, recent_outages_ms.size()};
  if (has_job(x))
    res.stuck = blocker_of(x);
  if (res.stuck.empty() && now_ms - progress_ms >= progress_timeout_ms)
    res.stuck = "it makes no progress";
  return res;
}

std::vector<member_health>
member_trend::add(const std::vector<raft_snapshot::member>& members,
                  std::int64_t now_ms) {
  std::vector<member_health> res;
  res.reserve(members.size());
  for (const auto& x : members)
    res.push_back(all_[x.listed.node()].add(x, now_ms));
  std::erase_if(all_, [&](const auto& x) {
    return std::ranges::count(res, x.first, &member_health::node) == 0;
  });
  return res;
}

} // namespace jindou::actors::inspection
