#pragma once

#include "actors/http/webhooks/client/url.hpp"
#include "actors/http/webhooks/hook.hpp"

#include <optional>
#include <vector>

namespace jindou::actors::webhooks {

/// One HTTP request with everything that is needed to send it.
struct http_request {
  /// A router needs one redirect, for example to add a slash to the path. The
  /// limit allows for a few layers, and ends a loop.
  static constexpr unsigned redirects_max = 5;

  url to;
  std::optional<url> proxy = {};
  /// The header lines, without line ends. The credentials of `to` and `proxy`
  /// are added when the request is sent.
  std::vector<std::string> headers = {};
  /// The body of a POST request. Without a body, the method is GET.
  std::optional<std::string> body = {};
  /// The value of `steady_ms` at which the request fails, also after redirects.
  std::int64_t deadline_ms = 0;
  /// The number of redirects that were followed so far.
  unsigned redirects = 0;
};

/// Changes `request` and returns true if `x` is a redirect that must be
/// followed. Only 307 and 308 keep the body, and only the configured origin may
/// receive it. Any other redirect is described in `x.failure`.
bool follow_redirect(http_request& request, response& x);

} // namespace jindou::actors::webhooks
