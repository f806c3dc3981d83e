#pragma once

#include "storage/backup/base/folders/file_folder.hpp"
#include "storage/backup/log/log_folder.hpp"
#include "storage/backup/log/log_progress.hpp"
#include "storage/backup/log/segment_reader.hpp"
#include "storage/backup/offsite/age/primitives.hpp"
#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/offsite/plan/spans.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage::offsite {

/// A user's file that the log names.
struct arrived_file {
  std::string key;
  std::uint64_t segment = 0;
  /// Empty if only the file's name is known.
  std::optional<file_sum> sum = {};
};

/// How far a chain is uploaded. Pure.
struct log_tip {
  /// The last segment that is uploaded in part, or the one before the chain.
  std::uint64_t segment = 0;
  log_place end = {};
  /// The ids of the latest segments, by their numbers.
  std::map<std::uint64_t, std::uint64_t> ids = {};
  /// The chain has all entries up to this time. Units: ms since 1970.
  std::uint64_t until_ms = 0;

  /// Returns the `base_head::place` for a base that `first` continues, or
  /// nothing if the chain is not there.
  std::optional<log_place> place_before(std::uint64_t first) const;
};

/// Uploads the segments of a local history as one chain. Its functions block.
class log_uploader {
public:
  /// The chain begins with the segment `first`.
  log_uploader(backup_log::history_folder folder, std::uint64_t chain,
               std::uint64_t first, log_place after = {});

  /// Continues `span` if the local history has all that the span ends with.
  /// `files` gets the files of the span that the local history still has.
  static std::optional<log_uploader> resume(const archive& in,
                                            backup_log::history_folder folder,
                                            const offsite_span& span,
                                            std::vector<arrived_file>& files);

  std::uint64_t chain() const {
    return chain_;
  }

  const log_tip& tip() const {
    return tip_;
  }

  /// The segment that it reads, or tries to open.
  std::uint64_t next_segment() const {
    return next_.segment + (open_ ? 0 : 1);
  }

  /// True if the last `upload` has left something.
  bool has_more() const {
    return has_more_;
  }

  /// Uploads at most one part, and returns the files that it names.
  /// Errors: `is_loss` if the local log does not go on after the tip.
  result<std::vector<arrived_file>> upload(archive& to, const run_id& run,
                                           const log_progress& durable);

  /// Returns the end of a history that no node writes any more.
  log_progress end_of_history() const;

private:
  struct read_part {
    log_part name;
    std::string content;
    std::vector<arrived_file> files;
  };

  /// An open segment can still be read after the node has deleted it.
  struct open_segment {
    backup_log::segment_reader batches;
    plain_file bytes;
  };

  result<void> open(std::uint64_t number);
  result<void> find_part(const archive& in, const log_progress& durable);
  result<void> read_up_to(const archive& in, std::uint64_t limit,
                          bool is_complete);
  result<void> read_content(const archive& in, read_part x,
                            std::uint64_t first_batch_end);
  std::vector<arrived_file> pass_part();

  backup_log::history_folder folder_;
  std::uint64_t chain_;
  log_tip tip_;
  /// The segment that is being read, as a part without bytes at its tip.
  log_part next_;
  std::optional<open_segment> open_;
  /// Empty before the first segment.
  backup_log::group_indexes last_indexes_;
  /// Of the uploaded bytes of the tip's segment.
  running_hash hash_;
  /// It waits for its upload.
  std::optional<read_part> part_;
  bool has_more_ = false;
};

} // namespace jindou::storage::offsite
