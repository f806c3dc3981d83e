#pragma once

#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The headers and addresses of a request that show which web page has made it.
/// A missing header is empty.
struct browser_request {
  std::string_view host = {};
  std::string_view origin = {};
  /// The header `Sec-Fetch-Site`.
  std::string_view fetch_site = {};
  std::string_view content_type = {};
  std::string_view cookie = {};
  std::string_view authorization = {};
  /// The header `X-CSRF-Token`.
  std::string_view csrf_token = {};
  /// The header `X-Forwarded-Proto`.
  std::string_view forwarded_proto = {};
  /// The address of the client. See `http_shared::client_of`.
  std::string client = {};
  /// The address of this node on which the request arrived.
  std::string local = {};
  std::string_view accept_encoding = {};
  std::string_view if_none_match = {};
};

} // namespace jindou::actors::http
