#pragma once

#include "storage/backup/log/log_format.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace jindou::storage::backup_log {

/// Sorts the entries and digests of a log by their Raft group, in temporary
/// files. It deletes each file when it has read it. So the files and the store
/// that grows from them need little more space than that store alone.
/// Errors: those of the disk.
class group_spool {
public:
  /// A group's bytes go to the disk when this many are in memory.
  static constexpr std::size_t buffer_bytes = 32 << 10;

  /// A file ends when it has this many.
  static constexpr std::size_t file_bytes = 1 << 20;

  struct visitor {
    std::function<result<void>(byte_span rec)> entry;
    std::function<result<void>(const state_digest&)> digest;
  };

  /// The groups are numbered from 0 to `groups` - 1. After an error, the caller
  /// removes `dir`.
  group_spool(std::string dir, std::size_t groups);

  /// Shape: the group exists.
  result<void> add(const entry_run& run);

  /// Ignores the digest of a group that does not exist.
  result<void> add(const state_digest& x);

  bool has(group_id group) const;

  /// Visits and removes the oldest items of a group, up to one file.
  /// Shape: the last `add` is done.
  result<void> take_some(group_id group, const visitor& visit);

  /// The size of all items that were not taken.
  std::uint64_t bytes() const {
    return bytes_;
  }

private:
  struct queue {
    byte_vector buffer;
    /// The files from `first_file` to `end_file` - 1 exist.
    std::uint64_t first_file = 0;
    std::uint64_t end_file = 0;
    /// The size of the last one.
    std::size_t last_bytes = file_bytes;
  };

  std::string path_of(group_id group, std::uint64_t file) const;
  result<void> append(group_id group, std::uint32_t size, byte_span content);
  result<byte_vector> take_bytes(group_id group);

  std::string dir_;
  std::vector<queue> queues_;
  std::uint64_t bytes_ = 0;
};

} // namespace jindou::storage::backup_log
