#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Reads the bodies of a bucket's responses. Pure.
namespace jindou::actors::http {

/// The parameters of a query. The values are not encoded.
using query_values = std::map<std::string, std::string>;

/// What an S3 error says. A part that it lacks is empty.
struct store_error {
  /// Such as `NoSuchKey`.
  std::string code;
  /// The provider's own words, shortened and fit for a log.
  std::string message;
  std::string region;
};

store_error store_error_in(std::string_view body);

/// An object, or one of its versions.
struct listed_object {
  std::string key;
  std::uint64_t bytes = 0;
  std::string version_id = {};
  bool is_delete_marker = false;
  bool is_latest = false;
  std::optional<std::chrono::sys_seconds> modified = {};
};

struct listing_page {
  std::vector<listed_object> objects;
  bool has_more = false;
  /// The parameters that ask for the next page.
  query_values next = {};
};

/// Returns nothing unless `body` is a whole listing of objects or of versions.
std::optional<listing_page> listing_in(std::string_view body);

/// True if `body` begins like XML, but has a syntax error or lacks its end. A
/// web page does not count.
bool is_broken_xml(std::string_view body);

} // namespace jindou::actors::http
