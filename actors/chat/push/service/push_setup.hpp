#pragma once

#include "actors/chat/push/service/providers/endpoint_rules.hpp"
#include "messages/chat/push/push_tables.hpp"

#include <array>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors::device_push {

/// Returns the option that turns a provider on.
constexpr std::string_view option_of(push_provider x) {
  constexpr std::array<std::string_view, push_provider_names.size()> all{
    "push.web-key-file", "push.apns-key-file", "push.fcm-key-file",
    "msg.push in webhook.focus-events"};
  return all[static_cast<std::size_t>(x)];
}

/// What a device must know and meet to register for push notifications. It does
/// not change while the node runs.
class push_setup {
public:
  std::vector<push_provider> providers_on;
  providers::endpoint_rules web_hosts = {};
  /// The public key of Web Push in base64url, or "" if that provider is off.
  std::string web_key = {};
  /// The bundle ids that a registration for APNs may name.
  std::vector<std::string> apns_topics = {};
};

} // namespace jindou::actors::device_push
