#pragma once

#include "messages/basics/result.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::configs {

/// Every address that is derived from the URL must fit into its option. The
/// shortest of those options takes 256 bytes.
constexpr std::size_t public_url_bytes_max = 200;

/// The parts of `node.public-url`. They have only ASCII letters, digits and
/// `-._~/:[]`, so they need no escaping in a page, a header or a log.
struct public_url {
  /// True for `https`, false for `http`.
  bool tls = true;
  /// In lower case. An IPv6 address has its brackets.
  std::string host;
  /// 443 or 80 if the URL has no port.
  std::uint16_t port = 443;
  /// Empty, or a prefix such as `/chat`. It never ends with a slash.
  std::string path;

  /// Returns the host, with the port unless that is the default of the scheme.
  /// Browsers send this text in the header `Host`.
  std::string authority() const;

  /// Returns the URL without its path, as in the header `Origin`.
  std::string origin() const;

  /// True if the host is `localhost`, a name below it or a loopback address.
  bool is_local() const;
};

/// Reads a URL as people type it: with spaces around it, capitals, a default
/// port or a final slash.
/// Errors: the rest of a sentence that begins with the name of the option. It
/// never repeats a user, a password or a query.
result<public_url, std::string> parse_public_url(std::string_view text);

/// Returns the canonical form, such as `https://example.com/chat`. After
/// loading, `node.public-url` has this form.
std::string to_string(const public_url& x);

} // namespace jindou::configs
