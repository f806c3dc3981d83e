#pragma once

#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/segment_reader.hpp"

#include <cstdint>
#include <memory>
#include <optional>

namespace jindou::storage::backup_log {

/// Reads the segments of a history in order, and checks that each one continues
/// the one before.
class history_reader {
public:
  /// It begins with the segment `first`, which need not exist yet.
  history_reader(history_folder folder, std::uint64_t first);

  /// Returns the next batch. Returns nothing at the end, and after a batch that
  /// ends at a gap.
  /// Errors: those of `segment_reader`. A missing segment is `fault::corrupt`.
  result<std::optional<batch>> next();

  /// The header of the first segment, from the first call of `next` on. It has
  /// no value if that segment does not exist.
  const std::optional<segment_header>& first_header() const {
    return first_header_;
  }

  /// The segment of the last batch. At the end, the first one that is absent.
  std::uint64_t segment() const {
    return number_;
  }

  /// The `batch::time_ms` of the last batch, or 0.
  std::uint64_t complete_ms() const {
    return complete_ms_;
  }

  bool ends_at_gap() const {
    return ends_at_gap_;
  }

  /// These two measure the progress, in whole segments.
  std::uint64_t bytes_read() const {
    return bytes_read_;
  }

  std::uint64_t bytes_in_all() const {
    return bytes_in_all_;
  }

  const history_folder& folder() const {
    return folder_;
  }

private:
  /// Returns false at the end.
  result<bool> open_segment();
  error in_history(const char* what) const;

  history_folder folder_;
  std::uint64_t number_;
  std::uint64_t newest_ = 0;
  std::unique_ptr<segment_reader> open_;
  std::optional<segment_header> first_header_;
  /// The end of the previous segment.
  group_indexes last_;
  std::uint64_t complete_ms_ = 0;
  bool ends_at_gap_ = false;
  std::uint64_t bytes_read_ = 0;
  std::uint64_t bytes_in_all_ = 0;
};

} // namespace jindou::storage::backup_log
