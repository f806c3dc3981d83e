#pragma once

#include <cstdint>
#include <string_view>

namespace jindou::actors::http {

/// The part of a file that a download sends.
struct byte_range {
  /// 200 for the whole file, 206 for a part, and 416 if the file lacks it.
  unsigned status = 200;
  std::uint64_t first = 0;
  std::uint64_t size = 0;

  bool operator==(const byte_range&) const = default;
};

/// Applies the header `Range` to a file. A malformed header and several ranges
/// select the whole file, as RFC 9110 allows. Pure.
byte_range range_of(std::string_view header, std::uint64_t file_size);

} // namespace jindou::actors::http
