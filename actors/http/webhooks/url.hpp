#pragma once

#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::actors::webhooks {

/// An address of the back end or of a proxy.
struct url {
  bool tls = false;
  /// A name, or an IP address without brackets.
  std::string host;
  std::uint16_t port = 0;
  /// Path and query; begins with a slash.
  std::string target;
  /// `user:password`, decoded; empty: none.
  std::string credentials;

  /// `host:port`.
  std::string authority() const;

  /// `https://host:port`: what connections are shared by, and all that may be
  /// shown, since paths and queries carry tokens.
  std::string origin() const;
};

/// Reads `http[s]://[user:password@]host[:port][/path][?query]`.
/// Errors: what is wrong, without any part of the text.
result<url, std::string_view> parse_url(std::string_view text);

} // namespace jindou::actors::webhooks
