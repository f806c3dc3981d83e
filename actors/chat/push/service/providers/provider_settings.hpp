#pragma once

#include "actors/basics/net/address_list.hpp"
#include "actors/basics/net/tls_context.hpp"
#include "actors/chat/push/service/providers/endpoint_rules.hpp"
#include "actors/chat/push/service/providers/signing_key.hpp"
#include "messages/options.hpp"

#include <functional>
#include <optional>

namespace jindou::actors::device_push::providers {

struct web_settings {
  signing_key key;
  std::string contact;
  /// The page that a click on a notification opens.
  std::string page;
  endpoint_rules hosts;
  address_list private_networks;
};

/// The settings of one of the two environments of APNs.
struct apns_settings {
  signing_key key;
  std::string key_id;
  std::string team_id;
  /// The bundle ids. The first is the default.
  std::vector<std::string> topics;
  /// The device's token completes the path.
  outbound::url address;
};

struct fcm_settings {
  signing_key key;
  /// `private_key_id` and `client_email` of the service account.
  std::string key_id;
  std::string account;
  outbound::url token_address;
  outbound::url send_address;
};

/// True if Apple's service for Web Push rejects all requests with this value of
/// `push.web-contact`. Pure.
bool is_local_contact(std::string_view contact);

/// The checked options and keys. A provider without a value is off.
struct provider_settings {
  /// Returns the content of a file, or no value if it cannot be read.
  using read_fun
    = std::function<std::optional<std::string>(const std::string&)>;

  std::optional<web_settings> web = {};
  std::optional<apns_settings> apns = {};
  std::optional<apns_settings> apns_sandbox = {};
  std::optional<fcm_settings> fcm = {};
  std::optional<outbound::url> proxy = {};
  /// The CA certificates, which the caller of `parse` adds.
  tls_context_ptr trust = {};

  /// Checks the options and parses the key files. Pure.
  /// Errors: a sentence that begins with the name of the option. It quotes no
  /// secret.
  static result<provider_settings, std::string> parse(const option_values& x,
                                                      const read_fun& read);
};

} // namespace jindou::actors::device_push::providers
