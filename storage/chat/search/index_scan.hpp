#pragma once

#include "messages/chat/search/search_port.hpp"
#include "storage/chat/search/index_file.hpp"
#include "storage/chat/search/index_row.hpp"

#include <compare>
#include <cstdint>
#include <functional>
#include <optional>
#include <vector>

namespace jindou::storage {

/// A greater one is newer.
struct ranked_hit {
  std::uint64_t time = 0;
  std::uint32_t channel = 0;
  std::uint32_t seq = 0;

  auto operator<=>(const ranked_hit&) const = default;
};

/// How far a scan has come. It holds nothing of the file, so the index can
/// change before the scan continues.
struct scan_progress {
  /// The place in `text_query::channels`, and the highest sequence number of
  /// that channel that is left.
  std::uint32_t channel = 0;
  std::uint32_t last_seq = UINT32_MAX;
  /// If the scan has paused within a row: its sequence number, and the next
  /// term.
  std::uint32_t paused_seq = 0;
  term_place next_term;
  /// A heap of the newest hits, with the oldest of them on top.
  std::vector<ranked_hit> newest;
  std::uint64_t total = 0;
};

/// Reads all rows of the query's channels, counts the matches and selects the
/// page. Returns nothing if `must_end`, which it calls often, returns true. A
/// further call with the same `progress` then continues.
/// Units: `now` is in ms since 1970.
/// Errors: see `index_file::failure`.
std::optional<text_hits> scan_index(index_file& file, const text_query& query,
                                    std::uint64_t now, scan_progress& progress,
                                    const std::function<bool()>& must_end);

} // namespace jindou::storage
