#pragma once

#include "actors/http/server/http_answer.hpp"

#include <filesystem>
#include <map>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// A file that the port of the client API serves without a token.
class public_file {
public:
  /// Shape: `content_type` is static. `gzipped` is empty if there is no
  /// compressed copy.
  public_file(std::string_view content_type, std::string plain,
              std::string gzipped);

  /// A page needs a Content-Security-Policy.
  bool is_page() const {
    return content_type_.starts_with("text/html");
  }

  /// Returns the response to a request with these values of the headers
  /// `Accept-Encoding` and `If-None-Match`.
  http_answer respond(std::string_view encodings,
                      std::string_view cached_tags) const;

private:
  std::string_view content_type_;
  std::string plain_;
  std::string gzipped_;
  /// The entity tag with its quotes. It is weak, so both copies share it.
  std::string tag_;
};

/// The files by their path on the port. No path of a request ever reaches the
/// file system.
using public_files = std::map<std::string, public_file, std::less<>>;

/// Reads the subfolder `client` of the chat page's folder. It has the script of
/// the element `<jindou-chat>`, its parts, and the page for WebViews. The path
/// of a page has no extension.
/// Shape: at most 64 files of at most 4 MiB. Others are left out.
public_files read_public_files(const std::filesystem::path& demo_folder);

} // namespace jindou::actors::http
