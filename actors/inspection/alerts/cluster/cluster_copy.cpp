#include "actors/inspection/alerts/cluster/cluster_copy.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

/// A later time is from a wrong clock, and would call all new changes safe.
constexpr std::uint64_t member_clock_lead_ms_max = 60'000;

/// A member's own profile wins over what others say of it. Nobody passes on the
/// copy of a removed member, so a restart forgets it.
bool is_current_claim(const raft_snapshot& x, const raft_snapshot::member& by) {
  if (!by.profile || by.profile->offsite_node == 0)
    return false;
  const auto of = std::ranges::find(
    x.members, by.profile->offsite_node,
    [](const raft_snapshot::member& y) { return y.listed.address.node; });
  if (of == x.members.end())
    return by.profile == x.profile;
  return &*of == &by || !of->profile;
}

} // namespace

cluster_copy cluster_copy_of(const raft_snapshot& x) {
  cluster_copy res;
  auto has_uploader = false;
  for (const auto& member : x.members) {
    if (!is_current_claim(x, member))
      continue;
    const auto& said = *member.profile;
    has_uploader
      = has_uploader
        || (member.alive && said.offsite_node == member.listed.address.node);
    const auto is_ahead
      = x.time_ms != 0
        && said.offsite_until_ms > x.time_ms + member_clock_lead_ms_max;
    const auto until_ms = is_ahead ? 0 : said.offsite_until_ms;
    if (res.node == 0 || until_ms > res.until_ms)
      res = {said.offsite_node, until_ms};
  }
  res.is_gone = res.node != 0 && !has_uploader;
  return res;
}

std::vector<alert> gone_offsite_member(const raft_snapshot& x) {
  const auto copy = cluster_copy_of(x);
  if (!copy.is_gone)
    return {};
  return {{alert_rows::offsite_member_gone.name, "backup",
           fmt::format("no member writes the off-site copy, because node {} is "
                       "gone",
                       copy.node)}};
}

} // namespace jindou::actors::inspection
