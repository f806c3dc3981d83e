#include "cluster/host_log.hpp"

#include "cluster/log.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <utility>

namespace jindou::cluster {

namespace {

std::string leaders_in_words(const raft_snapshot& x) {
  std::map<node_id, std::size_t> leads;
  for (const auto& group : x.groups)
    ++leads[group.leader];
  std::string res;
  for (auto [node, count] : leads)
    res += (res.empty() ? "" : ", ") + std::to_string(count)
           + (node == 0 ? " by nobody" : " by node " + std::to_string(node));
  return res;
}

/// Returns the reason why the node accepts no clients. A full disk is added
/// here, because the snapshot shows it only as a replica that is catching up.
std::string why_withdrawn(const raft_snapshot& x, bool full) {
  return full ? "disk-full; " + x.not_ready : x.not_ready;
}

} // namespace

bool host_log::topic::settles(const std::string& text, std::int64_t now) {
  constexpr std::int64_t lasting_ms = 500;
  if (text != seen) {
    seen = text;
    since = now;
  }
  if (seen == told || now - since < lasting_ms)
    return false;
  told = seen;
  return true;
}

void host_log::note(const raft_snapshot& x, bool serves, bool full,
                    std::int64_t now) {
  auto unfounded = std::ranges::any_of(
    x.groups, [](const auto& group) { return group.members.size() < 2; });
  if (std::exchange(unfounded_, unfounded) && !unfounded)
    log().info("[cluster-founded] all members vote in all groups");
  if (leaders_.settles(leaders_in_words(x), now))
    log().info("[leaders] groups are led: {}", leaders_.told);
  if (missing_.settles(x.missing, now)) {
    if (x.missing.empty())
      log().info("[members-complete] all members take part");
    else
      log().warn("[members-missing] {}", x.missing);
  }
  if (std::exchange(serves_, serves) != serves) {
    if (serves)
      log().info("[member-serves] node takes clients");
    else
      log().warn("[member-withdrawn] node sends its clients away: {}",
                 why_withdrawn(x, full));
  }
  if (std::exchange(clock_ahead_, x.clock_ahead) == x.clock_ahead)
    return;
  if (x.clock_ahead)
    log().error("[clock-ahead] clock is more than an hour ahead of the other "
                "members: this node gives its leads away");
  else
    log().info("[clock-agrees] clock is no longer ahead of a majority");
}

void host_log::note(const host_alarm& x) {
  switch (x.kind) {
  case host_alarm::what::digest_differs:
    return log().error("[digest-differs] group {} has another state on node {} "
                       "at entry {}",
                       x.group, x.node, x.index);
  case host_alarm::what::digest_odd:
    return log().error("[replica-diverged] group {} is set aside here: a "
                       "majority has another state at entry {}",
                       x.group, x.index);
  case host_alarm::what::unreadable:
    return log().warn("[catch-up-failed] group {} cannot read entry {} for "
                      "node {}: another member has to lead, or that node needs "
                      "a copy",
                      x.group, x.index, x.node);
  case host_alarm::what::bad_record:
    return log().warn("[peer-record-refused] node {} sends what no member "
                      "would; it is passed over",
                      x.node);
  case host_alarm::what::boot_behind:
    return log().error("[boot-behind] group {} has proposals from start {} of "
                       "this node: its data directory is an old copy",
                       x.group, x.index);
  }
}

} // namespace jindou::cluster
