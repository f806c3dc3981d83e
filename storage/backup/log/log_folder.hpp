#pragma once

#include "messages/basics/ids.hpp"
#include "storage/error.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The names of the backup log in `backup.dir`:
///
///     log-node-1/HISTORY/00000007.log        a segment
///     log-node-1/HISTORY/00000007.files/KEY  a file that arrived meanwhile
namespace jindou::storage::backup_log {

/// Returns the folder with all histories of a node.
std::string log_folder(const std::string& backup_dir, node_id node);

/// True for 16 hexadecimal digits in lower case.
bool is_history_id(std::string_view x);

/// The folder of one history.
class history_folder {
public:
  history_folder(const std::string& log_folder, std::string id);

  const std::string& id() const {
    return id_;
  }

  const std::string& path() const {
    return path_;
  }

  std::string segment_path(std::uint64_t number) const;
  std::string files_folder(std::uint64_t number) const;

  /// Returns the numbers of the segments, in ascending order.
  std::vector<std::uint64_t> segments() const;

  /// Deletes the segments before `number`, with their files.
  result<void> remove_before(std::uint64_t number) const;

  /// Returns the size of the segments, without their files.
  std::uint64_t segment_bytes() const;

  /// Returns the size of all segments and files.
  std::uint64_t bytes() const;

private:
  std::string id_;
  std::string path_;
};

/// Returns the histories in a `log_folder`, in the order of their ids.
std::vector<history_folder> histories_in(const std::string& log_folder);

} // namespace jindou::storage::backup_log
