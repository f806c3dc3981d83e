#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace jindou {

/// A bucket needs about 400 bytes to list one key.
constexpr std::size_t listed_files_max = 500;

/// A part of a listing of the disk or the bucket.
struct file_page {
  /// They are well-formed and sorted.
  std::vector<std::string> keys = {};
  /// True if more files follow. `keys` is then not empty.
  bool has_more = false;
};

/// What the disk or the bucket has under a key.
struct stored_file {
  bool exists = false;
  /// A bucket may not state it.
  std::optional<std::uint64_t> size = {};

  /// True if the size is not that of the hold, where 0 means unknown.
  bool differs_from(std::uint64_t announced) const {
    return size && announced != 0 && *size != announced;
  }
};

} // namespace jindou
