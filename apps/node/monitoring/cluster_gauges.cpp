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
  x.add("jindou_raft_leader_changes_total", "Times a group got another leader.",
        &of::leader_changes);
  x.add("jindou_raft_commits_total", "Committed proposals of this member.",
        &of::commits);
  x.add("jindou_raft_commit_seconds_total", "The time that these took.",
        &of::commit_ms, 1e-3);
  x.add("jindou_raft_proposals_expired_total",
        "Proposals that were not committed in time.", &of::proposals_expired);
  x.add("jindou_raft_barriers_expired_total",
        "Reads and changes that no leader confirmed in time.",
        &of::barriers_expired);
  x.add("jindou_raft_records_refused_total",
        "Records of other members that made no sense.", &of::records_refused);
  x.add("jindou_raft_digests_differing_total",
        "Times that replicas had other states at one index.",
        &of::digests_differing);
}

void add_link_gauges(const gauge_source<peer::link_status>& x) {
  using of = peer::link_status;
  x.add("jindou_link_up", "1: that member is linked.", &of::up);
  x.add("jindou_link_stalled", "1: it does not work off what it is sent.",
        &of::stalled);
  x.add("jindou_links_made_total", "Links made with it.", &of::links);
  x.add("jindou_link_sent_bytes_total", "Frames to it.", &of::bytes_out);
  x.add("jindou_link_received_bytes_total", "Frames from it.", &of::bytes_in);
  for (std::size_t i = 1; i < peer::lane_count; ++i) {
    auto lane = x;
    lane.labels += fmt::format(R"(,lane="{}")", peer::lane_names[i]);
    lane.add("jindou_link_credit_bytes", "What may still be sent to it.",
             [i](const of& link) { return link.credit[i]; });
    lane.add("jindou_link_queued_bytes", "What waits for credit.",
             [i](const of& link) { return link.queued[i]; });
  }
}

} // namespace

void add_raft_gauges(metrics& to,
                     const std::shared_ptr<cluster::host_port>& host) {
  add_raft_totals({to, "", [host] { return host->snapshot()->total; }});
  using of = cluster_figures;
  gauge_source<of> x{to, "", [host] { return figures_of(*host->snapshot()); }};
  x.add("jindou_raft_groups_led", "Groups that this node leads.", &of::led);
  x.add("jindou_raft_groups_leaderless", "Groups of which it knows no leader.",
        &of::leaderless);
  x.add("jindou_raft_groups_untrusted",
        "Groups whose leader must be asked before each read.", &of::untrusted);
  x.add("jindou_raft_proposals_waiting", "Proposed here and not committed.",
        &of::waiting);
  x.add("jindou_raft_lag_entries", "Committed and not applied here.",
        [](const of& sums) { return sums.own.unapplied; });
  x.add("jindou_cluster_incomplete",
        "1: a member is not heard or no voter yet.",
        [](const of& sums) { return !sums.missing.empty(); });
  x.add("jindou_clock_ahead", "1: by more than an hour, of the other members.",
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
    x.add("jindou_raft_term", "The term of a group.", &group::term);
    x.add("jindou_raft_leader", "The node that leads it, or 0.",
          &group::leader);
  }
  for (auto node : others)
    add_link_gauges(
      {to, fmt::format(R"(peer="{}")", node), [peer_transport, node] {
         return element_of(peer_transport->status().links,
                           &peer::link_status::node, node);
       }});
  to.gauge("jindou_links_refused_total", "Connections that became no link.", "",
           [peer_transport] {
             return static_cast<double>(peer_transport->status().refused);
           });
}

} // namespace jindou::app
