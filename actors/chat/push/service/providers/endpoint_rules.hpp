#pragma once

#include "actors/basics/http_client/url.hpp"

#include <vector>

namespace jindou::actors::device_push::providers {

/// Returns the bundle ids in `push.apns-topic`. Pure.
std::vector<std::string> topics_in(std::string_view list);

/// True if a click on a notification may open `address`. The node never
/// connects to it. Pure.
bool is_page_address(std::string_view address);

/// The hosts and ports that an endpoint of Web Push may name. Pure.
class endpoint_rules {
public:
  /// Parses `push.web-hosts`: entries `host[:port]` between commas. The default
  /// port is 443. A host that begins with `*.` matches one or more labels.
  /// Errors: a sentence that names the first invalid entry.
  static result<endpoint_rules, std::string> parse(std::string_view hosts);

  /// Returns the parsed endpoint, with its host in lower case.
  /// Errors: a description that continues "the endpoint ...". It never quotes
  /// the endpoint.
  result<outbound::url, std::string_view>
  check(std::string_view endpoint) const;

private:
  struct entry {
    /// A whole host, or a suffix that begins with a dot.
    std::string host;
    std::uint16_t port = 0;
  };

  std::vector<entry> entries_;
};

} // namespace jindou::actors::device_push::providers
