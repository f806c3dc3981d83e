#pragma once

#include "actors/http/server/http_answer.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// The script of the element `<jindou-chat>`. It is public, so any page may
/// load it without a token.
class element_script {
public:
  /// The path on the port of the client API.
  static constexpr std::string_view path = "/jindou-chat.js";

  /// Shape: `gzipped` is empty if there is no compressed copy.
  element_script(std::string plain, std::string gzipped);

  /// Reads the script and its compressed copy. Returns nothing if `folder`
  /// lacks the script.
  static std::optional<element_script> read(const std::string& folder);

  /// Returns the response to a request with these values of the headers
  /// `Accept-Encoding` and `If-None-Match`.
  http_answer respond(std::string_view encodings,
                      std::string_view cached_tags) const;

private:
  std::string plain_;
  std::string gzipped_;
  /// The entity tag with its quotes. It is weak, so both copies share it.
  std::string tag_;
};

} // namespace jindou::actors::http
