#pragma once

#include "storage/backup/base/folders/file_list.hpp"
#include "storage/backup/offsite/format/archive.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace jindou::storage::offsite {

/// Files, each as the first 64 bits of its name. Nobody without the key can
/// make two files with the same bits.
using file_ids = std::unordered_set<std::uint64_t>;

/// The users' files of one data directory in an archive. The last piece of a
/// file is `files/UUID/HASH`, and the earlier ones are `HASH-0`, `HASH-1` and
/// so on.
class user_files {
public:
  /// An object in a listing.
  struct piece {
    std::string_view name;
    std::uint64_t bytes = 0;
    /// That of its file.
    std::uint64_t id = 0;
    bool is_last = false;
    bool is_draft = false;
  };

  user_files(archive& in, const std::string& data_uuid)
      : archive_(in), folder_(folder_of(data_uuid)) {
    // nop
  }

  static std::string folder_of(const std::string& data_uuid) {
    return "files/" + data_uuid + '/';
  }

  result<void> each_piece(const std::function<void(const piece&)>& each) const;

  std::uint64_t id_of(std::string_view key) const;

  /// Returns the files that are complete, or also those that are not.
  result<file_ids> list(bool only_complete = true) const;

  /// Uploads the file from the first of `folders` that has it. If `sum` is not
  /// null, the file must match it. Returns false if no folder has the file.
  result<bool> upload(const std::string& key, const file_sum* sum,
                      const std::vector<std::string>& folders) const;

  /// Downloads the file to its key in `folder`. It leaves out a file that is
  /// missing or corrupt, which a restore then reports.
  result<void> download(const listed_file& x, const std::string& folder) const;

  result<void> remove(const file_ids& these) const;

private:
  std::string hash_of(std::string_view key) const;
  std::string piece_name(std::string_view key, std::uint64_t index,
                         std::uint64_t file_bytes) const;
  result<void> upload_from(const std::string& path, std::string_view key,
                           std::uint64_t bytes) const;

  archive& archive_;
  std::string folder_;
};

/// An empty file has one piece too.
std::uint64_t pieces_of_file(std::uint64_t bytes);

/// Logs that files could not be uploaded, unless `count` is 0.
void report_missing_files(std::size_t count);

using listed_file_fun = std::function<result<void>(const listed_file&)>;

/// Calls `each` for the files in the list of a base.
/// Shape: `pieces` has all pieces of the base, in their order.
result<void> each_file_of_base(archive& from,
                               const std::vector<const stored_object*>& pieces,
                               const listed_file_fun& each);

/// Calls `each` for the files that a part of the log names.
result<void> each_file_of_part(archive& from, const stored_object& part,
                               const listed_file_fun& each);

} // namespace jindou::storage::offsite
