#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/base/folders/file_folder.hpp"

#include <fstream>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

/// The list of the files in a backup. It has one line `KEY BYTES CRC32C` for
/// each file, in the order of the keys. It is never in memory as a whole.
namespace jindou::storage {

struct listed_file {
  std::string key;
  /// From the first copy. Later backups inherit it with the hard link.
  file_sum sum;

  bool operator==(const listed_file&) const = default;
};

/// Returns nothing unless the line has a well-formed key and two numbers.
std::optional<listed_file> parse_listed_file(std::string_view line);

class file_list_writer {
public:
  explicit file_list_writer(const std::string& backup_dir)
      : path_(copy_file_list_path(backup_dir)) {
    // nop
  }

  result<void> add(const listed_file& x);

  /// Writes the rest, without a sync. Without files, there is no list.
  result<listed_files> finish();

private:
  result<void> flush();

  std::string path_;
  bool exists_ = false;
  std::string unwritten_;
  listed_files totals_;
};

/// Errors: `fault::corrupt` if the list is missing or differs from what the
/// manifest says, and those of the disk.
result<void> verify_file_list(const std::string& backup_dir,
                              const listed_files& wanted);

/// Reads a list that `verify_file_list` has accepted.
class file_list_reader {
public:
  explicit file_list_reader(const std::string& backup_dir);

  /// Returns nothing at the end, and at a line that cannot be read.
  std::optional<listed_file> next();

  /// Returns the checksum of `key` if the list has it.
  /// Shape: the keys of successive calls ascend.
  std::optional<file_sum> find(const std::string& key);

private:
  std::ifstream lines_;
  std::optional<listed_file> ahead_;
};

/// Verifies the list, and then calls `f` for each file.
/// Errors: those of `verify_file_list` and of `f`.
result<void>
each_listed_file(const std::string& backup_dir, const listed_files& wanted,
                 const std::function<result<void>(const listed_file&)>& f);

} // namespace jindou::storage
