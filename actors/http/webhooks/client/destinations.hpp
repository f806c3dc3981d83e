#pragma once

#include "actors/http/webhooks/client/url.hpp"
#include "actors/http/webhooks/hook.hpp"
#include "messages/options.hpp"

#include <optional>

namespace jindou::actors::webhooks {

/// Holds the URLs of the webhooks and builds the HTTP request headers. All
/// addresses come from the options. Environment variables and responses, such
/// as redirects, never change them. Pure.
struct destinations {
  /// The URL of each hook, indexed by `hook`. The query of an event URL already
  /// contains the event name.
  std::array<std::optional<url>, hook_count> urls;
  std::optional<url> proxy;
  /// The key with which requests are signed. If it is empty, they are not
  /// signed.
  std::string secret;

  /// Builds the destinations from the options.
  /// Errors: a message that names the invalid option.
  static result<destinations, std::string> of(const option_values& chosen);

  bool has(hook x) const {
    return urls[index_of(x)].has_value();
  }

  bool empty() const;

  /// Returns the request line and the headers for a POST of `body`.
  /// Units: `now` is in seconds since 1970.
  std::string post_head(const url& to, std::string_view body,
                        std::int64_t now) const;

  /// Returns the CONNECT request that asks the proxy for a tunnel to `to`, or
  /// "" if no tunnel is needed.
  std::string tunnel_head(const url& to) const;
};

} // namespace jindou::actors::webhooks
