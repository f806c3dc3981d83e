#include "configs/src/table/cluster_wide.hpp"

#include "configs/src/table/option_table.hpp"
#include "configs/src/table/value.hpp"
#include "messages/basics/hash.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::configs {

namespace {

/// The options that decide what clients and back ends get. Rates, pool sizes
/// and most paths may differ. A name that ends with `.` or `-` is a prefix.
constexpr std::string_view cluster_wide_names[]{
  "auth.",
  "channel.stream-timeout",
  "client-api.closed-on",
  "client-api.edit-age",
  "client-api.groups-",
  "client-api.history",
  "client-api.member-lists-on",
  "client-api.node-loss-delay",
  "client-api.offline-delay",
  "client-api.origins",
  "client-api.rename-on",
  "client-api.tenant-separator",
  "datasource.addr",
  "files.bucket-url",
  "files.bytes-max",
  "files.daily-",
  "files.delete-delay",
  "files.store",
  "files.unsent-age",
  "http.manager-token-on",
  "http.manager-uid",
  "http.peer-channel-id",
  "jwt.audience",
  "jwt.audience-claim",
  "jwt.connection-time-min",
  "jwt.iat-backdate",
  "jwt.issuer",
  "jwt.jwks-",
  "jwt.life-max",
  "jwt.name-claim",
  "jwt.picture-claim",
  "jwt.secret-file",
  "jwt.token-bytes-max",
  "jwt.uid-claim",
  "moderation.",
  "node.v2-rules",
  "node.v3-rules",
  "push.apns-",
  "push.delay",
  "push.fcm-",
  "push.interval",
  "push.members-max",
  "push.preview-on",
  "push.reactions-on",
  "push.web-",
  "rates.exempt-uids",
  "receipts.",
  "retention.delete-wait",
  "retention.expire-on",
  "retention.max-",
  "retention.member-wait",
  "search.keys",
  "search.on",
  "webhook.agent-http-addr",
  "webhook.before-send-",
  "webhook.focus-events",
  "webhook.grpc-addr",
  "webhook.http-addr",
  "webhook.refusals-max",
  "webhook.secret-",
  "webhook.unread-delay",
  "webhook.veto-",
};

bool is_cluster_wide(const std::string& name) {
  return std::ranges::any_of(cluster_wide_names, [&name](std::string_view x) {
    return x.ends_with('.') || x.ends_with('-') ? name.starts_with(x)
                                                : name == x;
  });
}

} // namespace

std::vector<member_profile::option>
cluster_wide_options(const option_values& x) {
  static const option_values by_default;
  std::vector<member_profile::option> res;
  for (const auto& one : option_table()) {
    auto name = full_name(one);
    if (!is_cluster_wide(name))
      continue;
    auto shown = render_in_public(one, x);
    auto compared = render_without_secrets(one, x);
    if (one.unit == "path") // Each machine can have the file in another place.
      shown = compared = shown == render(one, by_default) ? "not set" : "set";
    res.push_back(
      {std::move(name), std::move(shown), hash64{}.add(compared).value()});
  }
  return res;
}

} // namespace jindou::configs
