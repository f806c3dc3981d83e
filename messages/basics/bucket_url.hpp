#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace jindou {

/// The public URL of an S3-compatible bucket, in the form in which clients send
/// it. A signature covers the host and the path, so no client may change them.
struct bucket_url {
  /// "http://" or "https://".
  std::string scheme;
  /// In lower case. It has a port unless that is the default of the scheme.
  std::string host;
  /// Empty, or a path without a final slash. It needs no percent-encoding.
  std::string path;
};

/// Parses the option `files.bucket-url`. Returns nothing for a URL with a user,
/// a query or a fragment, or with a path that a client could rewrite.
std::optional<bucket_url> parse_bucket_url(std::string_view text);

} // namespace jindou
