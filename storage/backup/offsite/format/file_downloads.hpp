#pragma once

#include "storage/backup/base/folders/file_list.hpp"
#include "storage/backup/offsite/format/archive.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::offsite {

/// Downloads the users' files in batches. A small file takes one round trip, so
/// several threads work on a batch.
class file_downloads {
public:
  /// Each of `from` gets a thread. A file comes from the first of `data_uuids`
  /// that has it, because a restored node needs hours to upload all again.
  file_downloads(std::vector<archive>& from,
                 std::vector<std::string> data_uuids)
      : from_(from), data_uuids_(std::move(data_uuids)) {
    // nop
  }

  /// A large file ends its batch, which limits the memory.
  result<void> add(const listed_file& x, const std::string& folder);

  result<void> finish();

private:
  result<void> download_share(std::size_t thread) const;

  std::vector<archive>& from_;
  std::vector<std::string> data_uuids_;
  std::vector<std::pair<listed_file, std::string>> batch_;
  std::uint64_t bytes_ = 0;
};

} // namespace jindou::storage::offsite
