#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The response to an HTTP request.
struct http_answer {
  unsigned status = 200;
  std::string body;
  std::string_view content_type = "application/json; charset=utf-8";
  /// The value of the header `X-WK-Content-Epoch`.
  std::optional<std::uint64_t> content_epoch = {};
  /// Further header lines, each with its CR LF. They never contain text of the
  /// caller, except for digits.
  std::string header_lines = {};
};

} // namespace jindou::actors::http
