#pragma once

#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::actors::webhooks {

/// The parsed URL of the back end or of a proxy.
struct url {
  bool tls = false;
  /// A host name, or an IP address without brackets.
  std::string host;
  std::uint16_t port = 0;
  /// The path and the query. It begins with a slash.
  std::string target;
  /// The percent-decoded `user:password`, or empty if the URL has none.
  std::string credentials;

  /// Returns `host:port`.
  std::string authority() const;

  /// Returns the origin, such as `https://host:port`. Requests with the same
  /// origin share connections. Only the origin may be logged or displayed,
  /// because paths and queries can contain tokens.
  std::string origin() const;
};

/// Parses `http[s]://[user:password@]host[:port][/path][?query]`.
/// Errors: a description of the problem. It never quotes `text`, which may
/// contain secrets.
result<url, std::string_view> parse_url(std::string_view text);

} // namespace jindou::actors::webhooks
