#include "actors/inspection/alerts/setup_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/alerts/jwt_alerts.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

constexpr std::int64_t certificate_notice_days
  = alert_rows::certificate_expiring.threshold;

/// Describes how the option of `peer` differs from `own`, or returns "". An
/// option that the peer's release does not compare counts as equal.
std::string difference_of(const member_profile::option& own,
                          const raft_snapshot::member& peer) {
  if (!peer.alive || !peer.profile)
    return {};
  const auto& all = peer.profile->options;
  auto other = std::ranges::find(all, own.name, &member_profile::option::name);
  if (other == all.end() || other->digest == own.digest)
    return {};
  return fmt::format(", and {} on node {}",
                     other->shown == own.shown ? "different in another part"
                                               : other->shown,
                     peer.listed.node());
}

} // namespace

std::vector<alert> differing_options(const raft_snapshot& cluster) {
  std::vector<alert> res;
  if (!cluster.profile)
    return res;
  for (const auto& own : cluster.profile->options) {
    std::string others;
    for (const auto& peer : cluster.members)
      others += difference_of(own, peer);
    if (!others.empty() && !own.name.starts_with(jwt_keys_prefix))
      res.push_back({alert_rows::options_differ.name, own.name,
                     fmt::format("{} is {} on this node{}. Give all members "
                                 "the same value",
                                 own.name, own.shown, others)});
  }
  return res;
}

std::vector<alert>
expiring_certificates(const std::vector<certificate_end>& all,
                      std::int64_t now_s) {
  std::vector<alert> res;
  for (const auto& x : all) {
    const auto hours = (x.end_s - now_s) / 3'600;
    if (hours >= certificate_notice_days * 24)
      continue;
    res.push_back(
      {alert_rows::certificate_expiring.name, x.option,
       x.end_s <= now_s
         ? "a certificate that the node uses has expired"
         : fmt::format("a certificate that the node uses expires in {} days "
                       "and {} hours (threshold: {} days)",
                       hours / 24, hours % 24, certificate_notice_days)});
  }
  return res;
}

} // namespace jindou::actors::inspection
