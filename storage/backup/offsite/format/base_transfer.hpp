#pragma once

#include "storage/backup/base/copy_manifest.hpp"
#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/spans.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <utility>

/// Moves a base between a local backup and its objects. After a failure of the
/// object store, `run` continues with the piece that has failed.
namespace jindou::storage::offsite {

/// It is called after each step of some long work, which its error ends.
using step_fun = std::function<result<void>()>;

/// Returns the path of a file of the backup in `dir`.
std::string path_of(base_file x, const std::string& dir);

/// The sizes and checksums of a base's files, as its manifest has them.
struct base_sums {
  std::uint64_t store_bytes = 0;
  std::uint32_t store_crc = 0;
  std::uint32_t list_crc = 0;

  void add(base_file file, std::string_view content);
  bool matches(const copy_manifest& x) const;
};

class base_upload {
public:
  /// `head` lacks the number of pieces.
  base_upload(std::string dir, copy_manifest manifest, base_head head)
      : dir_(std::move(dir)), manifest_(std::move(manifest)), head_(head) {
    // nop
  }

  const std::string& dir() const {
    return dir_;
  }

  std::uint64_t id() const {
    return head_.base;
  }

  /// Errors: `is_loss` if the local backup is gone or corrupt.
  result<void> run(archive& to, const run_id& by, const step_fun& step);

private:
  result<std::string> next_piece() const;

  std::string dir_;
  copy_manifest manifest_;
  base_head head_;
  std::uint64_t file_ = 0;
  std::uint64_t offset_ = 0;
  std::string previous_;
  base_sums sums_;
};

class base_download {
public:
  using piece_fun = std::function<result<void>(base_file, std::string_view)>;

  /// Passes each piece to `each`, and then returns the manifest.
  /// Errors: `is_loss` if the base is not what was uploaded.
  result<copy_manifest> run(archive& from, const stored_base& base,
                            const piece_fun& each, const step_fun& step = {});

private:
  std::size_t pieces_ = 0;
  std::string previous_;
  base_sums sums_;
};

} // namespace jindou::storage::offsite
