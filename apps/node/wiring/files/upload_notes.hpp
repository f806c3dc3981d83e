#pragma once

#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/plain_file.hpp"

#include <cstddef>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::app {

/// Logs that a journal cannot be written.
void warn_of_unnoted_uploads(const storage::error& why);

/// Keeps the journal of `storage::awaited_uploads` for a running node. A change
/// appends one line, without a sync. Any thread may use it.
class upload_notes {
public:
  /// Reads the journal. The first change creates a missing one.
  explicit upload_notes(const std::string& data_dir);

  void await(std::string_view key, std::uint64_t bytes);

  /// Call it after the file has arrived, or after its deletion.
  void forget(std::string_view key);

  /// Returns the announced size of the files that have not arrived.
  std::uint64_t awaited_bytes() const;

private:
  void append(const std::string& line);
  storage::result<void> rewrite();

  const std::string path_;
  mutable std::mutex mutex_;
  storage::awaited_uploads all_;
  /// Without it, the next change rewrites the journal.
  std::optional<storage::plain_file> journal_;
  /// The lines since the last rewrite.
  std::size_t appended_ = 0;
  bool has_failed_ = false;
};

} // namespace jindou::app
