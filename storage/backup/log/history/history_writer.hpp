#pragma once

#include "storage/backup/log/history/history_lock.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_format.hpp"
#include "storage/plain_file.hpp"

#include <cstdint>
#include <optional>
#include <span>
#include <string>

namespace jindou::storage::backup_log {

/// Appends batches to the segments of one history, and holds its lock. After an
/// error, destroy the writer and resume the history.
class history_writer {
public:
  /// Begins a history. `first` is its first header, without the id and the
  /// number.
  static result<history_writer> begin(const std::string& log_folder,
                                      segment_header first);

  /// Reads the last segment, and removes an incomplete frame from its end.
  /// Errors: `fault::not_found`, `corrupt`, `locked`, `foreign` for a history
  /// of another store or one that has ended at a gap, and those of the disk.
  static result<history_writer> resume(history_folder folder,
                                       const std::string& data_uuid);

  const history_folder& folder() const {
    return folder_;
  }

  const segment_header& segment() const {
    return header_;
  }

  /// Returns the durable size of the newest segment.
  std::uint64_t bytes() const {
    return bytes_;
  }

  const group_indexes& last() const {
    return last_;
  }

  /// Returns the time of the last batch, or else the begin of the segment.
  std::uint64_t last_ms() const {
    return last_ms_;
  }

  /// Returns that of the last frame. Release 0.10.0 has written none.
  const std::optional<history_tally>& tally() const {
    return tally_;
  }

  /// True if the newest segment has a batch.
  bool has_batch() const {
    return end_.has_value();
  }

  /// True if the last batch is that of a stop.
  bool has_stopped() const {
    return end_ == batch_end::stop;
  }

  /// False if somebody has deleted the segment or unmounted its disk.
  bool is_in_place() const;

  /// Begins the next segment, unless the newest one has no batch.
  result<void> next_segment(std::uint64_t now_ms);

  /// Writes the batches, and makes them durable.
  /// Shape: they continue `last()`.
  result<void> append(std::span<const batch> all);

private:
  history_writer(history_folder folder, history_lock lock);

  result<void> create_segment(segment_header x);
  result<void> read_last_segment();
  result<void> write_frames(std::span<const batch> all);
  std::string path() const;

  history_folder folder_;
  history_lock lock_;
  segment_header header_;
  std::optional<plain_file> file_;
  std::uint64_t bytes_ = 0;
  group_indexes last_;
  std::uint64_t last_ms_ = 0;
  std::optional<history_tally> tally_;
  /// How the last batch of the newest segment ends, if there is one.
  std::optional<batch_end> end_;
};

} // namespace jindou::storage::backup_log
