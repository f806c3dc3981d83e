#include "actors/inspection/alerts/jwt_alerts.hpp"

#include "actors/inspection/alerts/alert_table.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace jindou::actors::inspection {

namespace {

/// Describes the keys of `peer` if they differ from `own`, or returns "".
std::string other_keys_of(const member_profile::option& own,
                          const raft_snapshot::member& peer) {
  if (!peer.alive || !peer.profile)
    return {};
  const auto& all = peer.profile->options;
  const auto other
    = std::ranges::find(all, own.name, &member_profile::option::name);
  if (other == all.end() || other->digest == own.digest)
    return {};
  return fmt::format(", and node {} has a different set of {}",
                     peer.listed.node(), other->shown);
}

} // namespace

member_profile::option jwt_keys_entry(std::string_view option,
                                      std::size_t count, std::uint64_t digest) {
  return {fmt::format("{}{}", jwt_keys_prefix, option),
          fmt::format("{} key{}", count, count == 1 ? "" : "s"), digest};
}

std::vector<alert> differing_jwt_keys(const raft_snapshot& cluster) {
  std::vector<alert> res;
  if (!cluster.profile)
    return res;
  for (const auto& own : cluster.profile->options) {
    if (!own.name.starts_with(jwt_keys_prefix))
      continue;
    std::string others;
    for (const auto& peer : cluster.members)
      others += other_keys_of(own, peer);
    const auto option = own.name.substr(jwt_keys_prefix.size());
    if (!others.empty())
      res.push_back(
        {alert_rows::jwt_keys_differ.name, option,
         fmt::format("this node has {} from {}{}", own.shown, option, others)});
  }
  return res;
}

std::vector<alert> failing_key_fetches(std::uint32_t failed) {
  constexpr auto threshold = alert_rows::jwt_fetch_failing.threshold;
  if (failed < threshold)
    return {};
  return {{alert_rows::jwt_fetch_failing.name, "jwt.jwks-url",
           fmt::format("the last {} fetches of the key set have failed "
                       "(threshold: {})",
                       failed, threshold)}};
}

} // namespace jindou::actors::inspection
