#pragma once

#include "storage/backup/offsite/format/base_transfer.hpp"
#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/backup/offsite/upload/log_uploader.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

namespace jindou::storage::offsite {

/// Compares the users' files in the copy with those that a span names, and
/// uploads again what is missing or damaged.
class file_audit {
public:
  struct scope {
    const offsite_span& span;
    /// The files of later parts can still be on their way, and so can these.
    const log_tip& tip;
    const std::vector<std::string>& waiting;
    /// Returns where the node can have a file that a segment names.
    std::function<std::vector<std::string>(std::uint64_t segment)> folders;
    step_fun step;
  };

  /// Blocks. After an error, the next call continues.
  result<void> run(archive& in, const scope& x);

  /// The next `run` replaces this file.
  void note_damaged(std::uint64_t id) {
    damaged_.insert(id);
  }

  /// Returns how many files were found missing or damaged since the last call.
  std::size_t take_losses() {
    return std::exchange(losses_, 0);
  }

  /// The number of files in the last listing.
  std::size_t stored_files() const {
    return stored_.size();
  }

private:
  struct named_file {
    std::uint64_t id = 0;
    std::uint64_t pieces = 0;
  };

  /// The number of pieces of each file.
  using piece_counts = std::unordered_map<std::uint64_t, std::uint64_t>;
  using file_source = std::function<result<void>(const listed_file_fun&)>;

  result<void> list(const user_files& files, const scope& x);
  result<void> compare(const user_files& files, const scope& x,
                       std::string_view name, std::uint64_t segment,
                       const file_source& source);
  bool is_missing(const named_file& x) const;

  /// The files that each base and part names, so that it is read only once.
  std::map<std::string, std::vector<named_file>, std::less<>> named_;
  piece_counts stored_, stored_before_;
  /// What the copy had of the files that the node lacks too.
  piece_counts gone_;
  file_ids waiting_, damaged_;
  std::size_t losses_ = 0;
};

} // namespace jindou::storage::offsite
