#include "apps/node/monitoring/cluster_gauges.hpp"

#include "actors/inspection/alerts/cluster/clock_offsets.hpp"
#include "actors/inspection/alerts/cluster/cluster_figures.hpp"
#include "actors/inspection/alerts/jwt_alerts.hpp"
#include "actors/inspection/alerts/setup_alerts.hpp"
#include "configs/src/table/cluster_wide.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

using actors::inspection::cluster_figures;
using actors::inspection::figures_of;
using actors::inspection::member_health;

/// The value of a gauge whose subject does not exist. A scrape leaves it out.
constexpr double absent = std::numeric_limits<double>::quiet_NaN();

/// Registers several gauges that have the same labels and read their values
/// from the same kind of snapshot.
template <class T>
struct gauge_source {
  metrics& to;
  std::string labels;
  std::function<std::optional<T>()> look;

  void add(const char* name, const char* help,
           std::function<std::uint64_t(const T&)> read, double unit = 1) const {
    to.gauge(name, help, labels, [of = look, f = std::move(read), unit] {
      auto x = of();
      return x ? unit * static_cast<double>(f(*x)) : absent;
    });
  }
};

/// The name of a label, and the function or field that gives its value.
template <class Key>
struct keyed_label {
  const char* name;
  Key key;
};

template <class Key>
keyed_label(const char*, Key) -> keyed_label<Key>;

/// Gives each element of a changing list its own gauges. The list is
/// `std::invoke(list, source())`, and the value of `label` identifies an
/// element. Each scrape calls `add` for the elements that are new, and leaves
/// out the gauges of those that are gone. Only one thread may scrape.
template <class T, class Source, class List, class Key>
void add_for_each(metrics& to, keyed_label<Key> label, const Source& source,
                  List list, void (*add)(const gauge_source<T>&)) {
  auto known = std::make_shared<std::set<std::uint32_t>>();
  to.gauge("", "", "", [=, &to] {
    auto now = source();
    for (const auto& x : std::invoke(list, now)) {
      auto id = std::invoke(label.key, x);
      if (!known->insert(id).second)
        continue;
      add({to, fmt::format(R"({}="{}")", label.name, id), [=] {
             auto later = source();
             const auto& all = std::invoke(list, later);
             auto at = std::ranges::find(all, id, label.key);
             return at == all.end() ? std::nullopt : std::optional{*at};
           }});
    }
    return absent;
  });
}

void add_raft_totals(const gauge_source<raft_snapshot::totals>& x) {
  using of = raft_snapshot::totals;
  x.add(
    "jindou_raft_leader_changes_total",
    "Number of times that this node saw a Raft group elect a leader in a new "
    "term. The first leader of each group after the start is not counted.",
    &of::leader_changes);
  x.add("jindou_raft_commits_total",
        "Number of Raft proposals of this cluster member that were committed. "
        "Always 0 on a single node.",
        &of::commits);
  x.add("jindou_raft_commit_seconds_total",
        "Total time in seconds from proposal to commit of the Raft proposals "
        "that jindou_raft_commits_total counts.",
        &of::commit_ms, 1e-3);
  x.add("jindou_raft_proposals_expired_total",
        "Number of Raft proposals of this node that timed out before they were "
        "committed.",
        &of::proposals_expired);
  x.add("jindou_raft_barriers_expired_total",
        "Number of read barriers on this node that timed out because no leader "
        "confirmed them. Reads and changes use a read barrier to wait for the "
        "latest committed state.",
        &of::barriers_expired);
  x.add("jindou_raft_records_refused_total",
        "Number of invalid Raft messages from other members that this node "
        "rejected.",
        &of::records_refused);
  x.add("jindou_raft_digests_differing_total",
        "Number of times that two replicas of a Raft group had different state "
        "digests at the same log index. Any value above 0 means that replicas "
        "have diverged.",
        &of::digests_differing);
}

void add_snapshot_totals(const gauge_source<raft_snapshot::totals>& x) {
  using of = raft_snapshot::totals;
  x.add("jindou_snapshots_installed_total",
        "Number of snapshots of Raft groups that this node has installed.",
        &of::snapshots_installed);
  x.add("jindou_snapshot_sent_bytes_total",
        "Bytes of snapshots that this node has sent to other members.",
        &of::snapshot_bytes_sent);
  x.add("jindou_snapshot_received_bytes_total",
        "Bytes of snapshots that this node has received from other members.",
        &of::snapshot_bytes_received);
}

void add_upgrade_gauges(const gauge_source<cluster_figures>& x) {
  x.add("jindou_feature_level",
        "Lowest feature level of the Raft groups on this node, or 0 if the "
        "node has not joined any group yet.",
        [](const cluster_figures& sums) { return sums.upgrade.level; });
  x.add("jindou_upgrade_due",
        "1 if all members that are alive are upgraded and the cluster waits "
        "for the shell command upgrade finalize, otherwise 0.",
        [](const cluster_figures& sums) { return sums.upgrade.due; });
}

void add_group_gauges(const gauge_source<raft_snapshot::group>& x) {
  x.add("jindou_raft_term",
        "Current Raft term of a group on this node. The label group is the "
        "id of the Raft group.",
        &raft_snapshot::group::term);
  x.add("jindou_raft_leader",
        "Node id of the leader of a Raft group, or 0 if this node knows no "
        "leader. The label group is the id of the Raft group.",
        &raft_snapshot::group::leader);
}

void add_member_counts(metrics& to,
                       const std::shared_ptr<cluster::host_port>& host) {
  using enum member_state;
  for (auto state : {active, awaited, joining, leaving, lost})
    to.gauge("jindou_cluster_members",
             "Number of cluster members in a state. The label state is active, "
             "awaited, joining, leaving or lost.",
             fmt::format(R"(state="{}")", to_string(state)), [host, state] {
               return static_cast<double>(std::ranges::count(
                 host->snapshot()->members, state,
                 [](const auto& x) { return x.listed.state; }));
             });
}

void add_option_gauges(metrics& to,
                       const std::shared_ptr<cluster::host_port>& host) {
  using actors::inspection::alert;
  for (const auto& x : configs::cluster_wide_options({}))
    to.gauge("jindou_cluster_option_differs",
             "1 if an option that must be equal on all members has another "
             "value on a running member, otherwise 0. The label option is its "
             "name.",
             fmt::format(R"(option="{}")", x.name), [host, name = x.name] {
               return static_cast<double>(std::ranges::count(
                 actors::inspection::differing_options(*host->snapshot()), name,
                 &alert::what));
             });
  for (const std::string name :
       {"jwt.secret-file", "jwt.jwks-file", "jwt.jwks-url"})
    to.gauge("jindou_cluster_jwt_keys_differ",
             "1 if a running member verifies JWTs with other keys than this "
             "node, otherwise 0. The label option names their source.",
             fmt::format(R"(option="{}")", name), [host, name] {
               return static_cast<double>(std::ranges::count(
                 actors::inspection::differing_jwt_keys(*host->snapshot()),
                 name, &alert::what));
             });
}

/// Returns the members with the clock offsets that the alerts use.
std::vector<raft_snapshot::member>
reported_members(const std::shared_ptr<const raft_snapshot>& of) {
  auto res = of->members;
  for (auto& x : res)
    x.clock_offset_ms
      = actors::inspection::clock_offset_among(of->members, x).ms;
  return res;
}

void add_job_gauges(const gauge_source<raft_snapshot::member>& x) {
  x.add("jindou_snapshot_left_bytes",
        "Estimated bytes of snapshots that a member still has to receive. The "
        "label member is its node id.",
        [](const raft_snapshot::member& of) { return of.copy.bytes_left; });
  x.to.gauge("jindou_clock_offset_seconds",
             "How far the wall clock of a member is ahead of the cluster time, "
             "which is the median of all clocks. It is negative for a clock "
             "that is behind, and 0 for a member that does not respond. If at "
             "least half of the clocks are off, it is the largest difference "
             "from another member. The label member is its node id.",
             x.labels, [look = x.look] {
               const auto of = look();
               return of ? static_cast<double>(of->clock_offset_ms) / 1e3
                         : absent;
             });
}

void add_health_gauges(const gauge_source<member_health>& x) {
  x.add("jindou_member_outages_total",
        "Number of times that a member stopped responding to this node, which "
        "checks every 5 seconds. The label member is its node id.",
        &member_health::outages);
  x.add("jindou_member_job_stuck",
        "1 if the addition, replacement, removal or rebuild of a member is "
        "blocked or has made no progress for a minute, otherwise 0. The label "
        "member is its node id.",
        [](const member_health& of) { return !of.stuck.empty(); });
}

void add_link_gauges(const gauge_source<peer::link_status>& x) {
  using of = peer::link_status;
  x.add("jindou_link_up",
        "1 if the link to another member is up, otherwise 0. The label peer is "
        "that member's node id.",
        &of::up);
  x.add("jindou_link_stalled",
        "1 if another member has stopped processing the data that this node "
        "sends to it, otherwise 0. The label peer is that member's node id.",
        &of::stalled);
  x.add("jindou_links_made_total",
        "Number of times that a link to another member was established. The "
        "label peer is that member's node id.",
        &of::links);
  x.add(
    "jindou_link_sent_bytes_total",
    "Bytes sent to another member. The label peer is that member's node id.",
    &of::bytes_out);
  x.add("jindou_link_received_bytes_total",
        "Bytes received from another member. The label peer is that member's "
        "node id.",
        &of::bytes_in);
  for (std::size_t i = 1; i < peer::lane_count; ++i) {
    auto lane = x;
    lane.labels += fmt::format(R"(,lane="{}")", peer::lane_names[i]);
    lane.add("jindou_link_credit_bytes",
             "Bytes that flow control still allows this node to send to "
             "another member. The label peer is that member's node id, and "
             "lane is the traffic class (append, request or bulk).",
             [i](const of& link) { return link.credit[i]; });
    lane.add("jindou_link_queued_bytes",
             "Bytes that wait for flow-control credit before they can be sent "
             "to another member. The label peer is that member's node id, and "
             "lane is the traffic class (append, request or bulk).",
             [i](const of& link) { return link.queued[i]; });
  }
}

} // namespace

void add_raft_gauges(metrics& to,
                     const std::shared_ptr<cluster::host_port>& host) {
  auto totals = [host] { return host->snapshot()->total; };
  add_raft_totals({to, "", totals});
  add_snapshot_totals({to, "", totals});
  using of = cluster_figures;
  gauge_source<of> x{to, "", [host] { return figures_of(*host->snapshot()); }};
  add_upgrade_gauges(x);
  x.add("jindou_raft_groups_led", "Number of Raft groups that this node leads.",
        &of::led);
  x.add("jindou_raft_groups_leaderless",
        "Number of Raft groups for which this node knows no leader.",
        &of::leaderless);
  x.add("jindou_raft_groups_untrusted",
        "Number of Raft groups for which this node holds no read lease. It "
        "must contact the leader before each read from these groups.",
        &of::without_read_lease);
  x.add("jindou_raft_proposals_waiting",
        "Number of records that this node has proposed to Raft and that are "
        "not committed yet.",
        &of::waiting);
  x.add("jindou_raft_lag_entries",
        "Number of Raft log entries, over all groups, that are committed but "
        "not yet applied on this node.",
        [](const of& sums) { return sums.own.unapplied; });
  x.add("jindou_cluster_incomplete",
        "1 if another member has no link, sends no heartbeats, is not a voter "
        "yet or has a quarantined replica. Otherwise 0.",
        [](const of& sums) { return !sums.missing.empty(); });
  x.add("jindou_clock_ahead",
        "1 if this node's wall clock is more than one hour ahead of the clocks "
        "of the other members, otherwise 0.",
        &of::clock_ahead);
}

void add_member_gauges(
  metrics& to, const std::shared_ptr<cluster::host_port>& host,
  const std::shared_ptr<cluster::link::transport_port>& peer_transport,
  const std::shared_ptr<const actors::inspection::watch>& watch) {
  auto snapshot = [host] { return host->snapshot(); };
  add_member_counts(to, host);
  add_option_gauges(to, host);
  add_for_each(to, keyed_label{"group", &raft_snapshot::group::id}, snapshot,
               &raft_snapshot::groups, add_group_gauges);
  auto node_of = [](const raft_snapshot::member& x) { return x.listed.node(); };
  add_for_each(to, keyed_label{"member", node_of}, snapshot, reported_members,
               add_job_gauges);
  // The watch owns the metrics, so a strong reference would form a cycle.
  auto last_report = [weak = std::weak_ptr{watch}] {
    auto strong = weak.lock();
    return strong ? strong->last()
                  : std::make_shared<const actors::inspection::watch_report>();
  };
  add_for_each(to, keyed_label{"member", &member_health::node}, last_report,
               &actors::inspection::watch_report::members, add_health_gauges);
  add_for_each(
    to, keyed_label{"peer", &peer::link_status::node},
    [peer_transport] { return peer_transport->status(); },
    &peer::transport_status::links, add_link_gauges);
  to.gauge(
    "jindou_links_refused_total",
    "Number of connections between cluster members that closed before they "
    "became a link, for example because the handshake was rejected.",
    "", [peer_transport] {
      return static_cast<double>(peer_transport->status().refused);
    });
}

} // namespace jindou::app
