#pragma once

#include <cstddef>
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

} // namespace jindou
