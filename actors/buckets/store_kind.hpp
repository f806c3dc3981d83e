#pragma once

#include "messages/options.hpp"

#include <string>
#include <string_view>

/// The differences between S3-compatible stores. Pure.
namespace jindou::actors::http {

struct store_kind {
  /// The value of the option `files.store`.
  std::string_view name;
  /// The end of the provider's host names.
  std::string_view domain;
  /// The header with which the store rejects the upload of an existing key. It
  /// is empty if the store has none.
  std::string_view guard_header;
  std::string_view guard_value;
  /// False if the store rejects `response-content-type` in a download.
  bool overrides_type = true;
};

const store_kind& store_kind_of(const option_sections::files& files);

/// Returns a warning if `files.store` does not fit the host of the bucket, or
/// if a sent file can be replaced. Otherwise returns "".
std::string store_warning(const option_sections::files& files);

} // namespace jindou::actors::http
