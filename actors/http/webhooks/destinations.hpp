#pragma once

#include "actors/http/webhooks/hook.hpp"
#include "actors/http/webhooks/url.hpp"
#include "messages/options.hpp"

#include <optional>

namespace jindou::actors::webhooks {

/// Where requests go, and how their heads look. Made of the options alone:
/// neither the environment nor an answer names an address. Pure.
struct destinations {
  /// By `hook`, with the event in the query.
  std::array<std::optional<url>, hook_count> urls;
  std::optional<url> proxy;
  /// Empty: nothing is signed.
  std::string secret;

  /// Errors: a sentence that names the option.
  static result<destinations, std::string> of(const option_values& chosen);

  bool has(hook x) const {
    return urls[index_of(x)].has_value();
  }

  bool empty() const;

  /// Returns the head of a POST. Units: `now` in seconds since 1970.
  std::string post_head(const url& to, std::string_view body,
                        std::int64_t now) const;

  /// Returns what asks the proxy for a tunnel; empty if none is needed.
  std::string tunnel_head(const url& to) const;
};

} // namespace jindou::actors::webhooks
