#pragma once

#include "actors/http/api/api_error.hpp"
#include "actors/http/server/http_service.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// What the headers of a request claim about its user.
struct client_credentials {
  std::string_view token;
  /// The header `X-Uid`, decoded. It may be empty.
  std::string uid;
  std::optional<std::uint8_t> device_flag;
};

/// Parses the headers. The token is a view of `x.authorization`. Pure.
/// Errors: status 401.
result<client_credentials, api_error> read_credentials(const client_headers& x);

/// Decodes `%XX`, with which a browser sends other characters than ASCII in a
/// header. Returns `text` itself if it has an invalid escape.
std::string percent_decoded(std::string_view text);

/// Returns the error with status 401.
api_error unauthorized_client(std::string why);

} // namespace jindou::actors::http
