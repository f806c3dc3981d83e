#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_format.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

/// Puts the users' new files into a history, in two steps. So the copy of a
/// large file does not delay the entries.
namespace jindou::storage::backup_log {

/// A durable link or copy of a file, which no batch names yet.
struct staged_file {
  saved_file file;
  std::string path;
};

/// Links or copies a file of `files_dir` into the history. `may_copy` gets the
/// size of a file that cannot be linked. Returns nothing if the file is gone or
/// unreadable, which the next scheduled backup reports.
/// Errors: those of the history's disk, of `may_copy` and of `each`.
result<std::optional<staged_file>>
stage_file(const std::string& files_dir, const std::string& key,
           const history_folder& to,
           const std::function<result<void>(std::uint64_t)>& may_copy,
           const chunk_fun& each);

/// Moves the files into the `files_folder` of a segment, durably. It skips
/// those that have gone with their history.
result<std::vector<saved_file>> place_files(const std::vector<staged_file>& all,
                                            const std::string& folder);

/// Deletes the staged files that an earlier process has left.
void remove_staged_files(const history_folder& in);

/// Calls `on_key` for each file of `files_dir` that was written at or after a
/// time, and that the two newest segments lack.
/// Errors: those of `on_key`.
result<void>
each_unsaved_key(const std::string& files_dir, const history_folder& in,
                 std::uint64_t since_ms,
                 const std::function<result<void>(const std::string&)>& on_key);

} // namespace jindou::storage::backup_log
