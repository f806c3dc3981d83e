#pragma once

#include "storage/error.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>

namespace jindou::storage {

/// The uploads that were announced, and have not arrived. A user can send the
/// key of such a file, and its absence is no loss. A key that the set forgets
/// counts as arrived, so no failure here hides a loss.
///
/// Its file is a journal with the lines `+HASH BYTES` and `-HASH`. A key would
/// name its user, also after an erasure. Pure.
class awaited_uploads {
public:
  /// They take about 25 MiB. Beyond this, the set forgets the oldest tenth.
  static constexpr std::size_t count_max = 500'000;

  /// These two return the line for the journal, or "" if nothing has changed.
  std::string add(std::string_view key, std::uint64_t bytes);
  std::string remove(std::string_view key);

  /// Applies a line without its line break. It ignores a malformed one.
  void replay(std::string_view line);

  bool contains(std::string_view key) const;

  std::size_t size() const {
    return all_.size();
  }

  /// Returns the announced size of all.
  std::uint64_t bytes() const {
    return bytes_;
  }

  /// Returns the shortest journal for the set.
  std::string journal() const;

private:
  struct upload {
    std::uint64_t bytes = 0;
    /// A later upload has a higher one.
    std::uint64_t number = 0;
  };

  bool insert(std::uint64_t hash, std::uint64_t bytes);
  bool erase(std::uint64_t hash);
  void forget_oldest();

  std::unordered_map<std::uint64_t, upload> all_;
  std::uint64_t bytes_ = 0;
  std::uint64_t next_number_ = 0;
};

/// Returns the path of the journal in a data directory.
std::string awaited_uploads_path(const std::string& data_dir);

/// The same in a backup. Every release deletes that folder with the backup.
std::string copy_awaited_uploads_path(const std::string& backup_dir);

/// Adds a journal to `to`. A missing or unreadable one adds nothing.
awaited_uploads read_awaited_uploads(const std::string& path,
                                     awaited_uploads to = {});

/// Replaces the journal in one step.
result<void> write_awaited_uploads(const std::string& path,
                                   const awaited_uploads& x);

/// Adds the uploads of one journal to another, for a backup or a restore. It
/// writes nothing if there are none.
result<void> copy_awaited_uploads(const std::string& from,
                                  const std::string& to);

} // namespace jindou::storage
