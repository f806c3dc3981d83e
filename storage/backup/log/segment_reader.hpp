#pragma once

#include "storage/backup/log/log_format.hpp"
#include "storage/plain_file.hpp"

#include <cstdint>
#include <optional>
#include <string>

namespace jindou::storage::backup_log {

/// Reads one segment, with the memory of one batch. A node may append to the
/// segment meanwhile.
class segment_reader {
public:
  /// Errors: `fault::not_found`, also if the file ends within its header,
  /// `corrupt`, `newer_schema` and those of the disk.
  static result<segment_reader> open(const std::string& path);

  const segment_header& header() const {
    return header_;
  }

  /// Returns the next batch, or nothing at the end. A last frame that a crash
  /// has left incomplete counts as the end.
  /// Errors: `fault::corrupt` and those of the disk.
  result<std::optional<batch>> next();

  /// The last entries in the batches that `next` has returned. At the end, they
  /// equal `segment_header::after` of the next segment.
  const group_indexes& last() const {
    return last_;
  }

  /// The size of the segment up to the end of these batches.
  std::uint64_t whole_bytes() const {
    return whole_bytes_;
  }

private:
  segment_reader(std::string path, plain_file file);

  result<std::optional<byte_vector>> next_body();
  result<byte_vector> read_up_to(std::size_t bytes);
  result<bool> has_only_zeros_left();
  error in_segment(error x) const;

  std::string path_;
  plain_file file_;
  segment_header header_;
  group_indexes last_;
  std::uint64_t whole_bytes_ = segment_magic.size();
};

} // namespace jindou::storage::backup_log
