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
           + (node == 0 ? " without a leader"
                        : " led by node " + std::to_string(node));
  return res;
}

std::string members_in_words(const member_list& list) {
  std::string res;
  for (const auto& x : list.all)
    res += fmt::format("{}node {} at {} ({})", res.empty() ? "" : ", ",
                       x.node(), to_string(x.address), to_string(x.state));
  return res;
}

/// Logs the start, the end or the failure of a snapshot.
void note_snapshot(const host_alarm& x) {
  if (x.kind == host_alarm::what::snapshot_started)
    log().info(
      "[snapshot-started] receiving a snapshot of group {} from node {}",
      x.group, x.node);
  else if (x.kind == host_alarm::what::snapshot_installed)
    log().info("[snapshot-installed] group {} now uses the snapshot from node "
               "{}, which covers the log up to entry {}",
               x.group, x.node, x.index);
  else
    log().warn("[snapshot-failed] the snapshot of group {} from node {} has "
               "failed and will be retried: {}",
               x.group, x.node, to_string(x.error));
}

/// Returns the reason why the node accepts no clients, for a log line. `full`
/// says whether the disk is full. The status `x` alone would show a full disk
/// only as a replica that is catching up.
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
  if (seen == logged || now - since < lasting_ms)
    return false;
  logged = seen;
  return true;
}

void host_log::note_members(const raft_snapshot& x) {
  auto blank = std::ranges::any_of(
    x.groups, [](const auto& group) { return group.applied_members_at == 0; });
  // A node that joins an existing cluster has a later list.
  if (std::exchange(bootstrapping_, blank) && !blank
      && (!x.list || x.list->version == 1))
    log().info("[cluster-founded] cluster bootstrap is complete, all members "
               "are now voters in all Raft groups");
  if (x.list
      && std::exchange(list_version_, x.list->version) != x.list->version)
    log().info("[member-list] cluster has version {} of its member list: {}",
               x.list->version, members_in_words(*x.list));
  auto lowest
    = std::ranges::min_element(x.groups, {}, &raft_snapshot::group::level);
  if (blank || lowest == x.groups.end())
    return;
  if (auto former = std::exchange(level_, lowest->level);
      former != 0 && former < level_)
    log().info("[level-raised] all Raft groups now use feature level {}",
               level_);
}

void host_log::note(const raft_snapshot& x, bool serves, bool full,
                    std::int64_t now) {
  note_members(x);
  if (leaders_.settles(leaders_in_words(x), now))
    log().info("[leaders] Raft groups: {}", leaders_.logged);
  if (missing_.settles(x.missing, now)) {
    if (x.missing.empty())
      log().info("[members-complete] all cluster members are available");
    else
      log().warn("[members-missing] not all cluster members are available: {}. "
                 "Do not stop another member until this is resolved.",
                 x.missing);
  }
  if (std::exchange(serves_, serves) != serves) {
    if (serves)
      log().info("[member-serves] this node now accepts clients");
    else
      log().warn(
        "[member-withdrawn] this node has stopped accepting clients: {}",
        why_withdrawn(x, full));
  }
  if (std::exchange(clock_ahead_, x.clock_ahead) == x.clock_ahead)
    return;
  if (x.clock_ahead)
    log().error("[clock-ahead] the clock of this node is more than an hour "
                "ahead of the other members. The node transfers its Raft "
                "leaderships to them. Correct the clock.");
  else
    log().info("[clock-agrees] the clock of this node is no longer more than "
               "an hour ahead of a majority of the members");
}

void host_log::note(const host_alarm& x) {
  switch (x.kind) {
  case host_alarm::what::digest_differs:
    return log().error("[digest-differs] the state of group {} differs between "
                       "this node and node {} at log entry {}. Back up every "
                       "member, and check their memory and disks.",
                       x.group, x.node, x.index);
  case host_alarm::what::digest_odd:
    return log().error(
      "[replica-diverged] group {} is quarantined on this node, because its "
      "state differs from the majority at log entry {}. It will be rebuilt "
      "from a snapshot. Check the memory and disk of this node.",
      x.group, x.index);
  case host_alarm::what::unreadable:
    return log().warn("[catch-up-failed] group {} cannot read log entry {}, "
                      "which node {} needs to catch up. Another member will "
                      "lead the group, or that node will get a snapshot.",
                      x.group, x.index, x.node);
  case host_alarm::what::bad_record:
    return log().warn(
      "[peer-record-refused] ignored an invalid Raft record from node {}. "
      "Check that all members run the same version.",
      x.node);
  case host_alarm::what::snapshot_started:
  case host_alarm::what::snapshot_installed:
  case host_alarm::what::snapshot_failed:
    return note_snapshot(x);
  case host_alarm::what::boot_behind:
    return log().error(
      "[boot-behind] the data directory of this node is an old copy: group {} "
      "has proposals from start number {} of this node that the directory does "
      "not know. Stop the node and start it only with its latest data "
      "directory.",
      x.group, x.index);
  }
}

} // namespace jindou::cluster
