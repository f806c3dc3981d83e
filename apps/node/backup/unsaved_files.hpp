#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>

namespace jindou::app {

/// Estimates the size of the files that no scheduled backup has yet, without
/// listing them. Pure.
/// Units: bytes.
struct unsaved_files {
  /// What the last backup since the start of the node has found.
  struct measured {
    /// The files that did not fit.
    std::uint64_t left_out = 0;
    /// `uploaded` when that backup began.
    std::uint64_t uploaded = 0;
  };

  /// All uploads since the start of the node.
  std::uint64_t uploaded = 0;
  /// All files that the store knows, without those that have not arrived.
  std::uint64_t known = 0;
  /// All files in the newest backup.
  std::uint64_t saved = 0;
  std::optional<measured> last = {};

  std::uint64_t bytes() const {
    if (last)
      return last->left_out + uploaded - std::min(uploaded, last->uploaded);
    // Only the totals show the uploads from before the start.
    return std::max(uploaded, known - std::min(known, saved));
  }
};

} // namespace jindou::app
