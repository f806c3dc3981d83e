#include "apps/node/monitoring/cluster_gauges.hpp"

#include "actors/inspection/alerts/cluster_figures.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <functional>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

using actors::inspection::cluster_figures;
using actors::inspection::figures_of;

/// Registers several gauges that have the same labels and read their values
/// from the same kind of snapshot.
template <class T>
struct gauge_source {
  metrics& to;
  std::string labels;
  std::function<T()> look;

  void add(const char* name, const char* help,
           std::function<std::uint64_t(const T&)> read, double unit = 1) const {
    to.gauge(name, help, labels, [of = look, f = std::move(read), unit] {
      return unit * static_cast<double>(f(of()));
    });
  }
};

/// Returns the element of `all` whose member `key` equals `wanted`, or a
/// default-constructed element if there is none.
template <class T>
T element_of(const std::vector<T>& all, std::uint32_t T::*key,
             std::uint32_t wanted) {
  auto at = std::ranges::find(all, wanted, key);
  return at == all.end() ? T{} : *at;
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
  add_raft_totals({to, "", [host] { return host->snapshot()->total; }});
  using of = cluster_figures;
  gauge_source<of> x{to, "", [host] { return figures_of(*host->snapshot()); }};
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
  const std::vector<node_id>& others) {
  using group = raft_snapshot::group;
  auto first = host->snapshot();
  for (auto& one : first->groups) {
    auto look = [host, id = one.id] {
      return element_of(host->snapshot()->groups, &group::id, id);
    };
    gauge_source<group> x{to, fmt::format(R"(group="{}")", one.id), look};
    x.add("jindou_raft_term",
          "Current Raft term of a group on this node. The label group is the "
          "id of the Raft group.",
          &group::term);
    x.add("jindou_raft_leader",
          "Node id of the leader of a Raft group, or 0 if this node knows no "
          "leader. The label group is the id of the Raft group.",
          &group::leader);
  }
  for (auto node : others)
    add_link_gauges(
      {to, fmt::format(R"(peer="{}")", node), [peer_transport, node] {
         return element_of(peer_transport->status().links,
                           &peer::link_status::node, node);
       }});
  to.gauge(
    "jindou_links_refused_total",
    "Number of connections between cluster members that closed before they "
    "became a link, for example because the handshake was rejected.",
    "", [peer_transport] {
      return static_cast<double>(peer_transport->status().refused);
    });
}

} // namespace jindou::app
