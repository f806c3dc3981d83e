#pragma once

#include "messages/chat/history/revision.hpp"
#include "storage/sqlite/sqlite.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::storage {

/// How far the search index has followed one Raft group.
struct index_progress {
  /// The replica that the rows come from, or 0.
  std::uint32_t rep = 0;
  /// The last log index that was read for its message.
  std::uint64_t messages = 0;
  /// The last log index that was read for purges and stream events.
  std::uint64_t entries = 0;
  /// The checksum of that entry, or 0. It identifies the log.
  std::uint32_t entry_crc = 0;
  change_number revisions = 0;
  /// The next channel and the next streamed message that a *sweep* compares
  /// with the store. 0 means that no sweep is due.
  std::int64_t sweep_channel = 0;
  std::int64_t sweep_stream = 0;

  bool operator==(const index_progress&) const = default;
};

/// The SQLite file of the search index, with its transactions. All Raft groups
/// share it, so the index has one page cache and few file descriptors.
///
/// A transaction stays open until `commit`, so that a page is written once for
/// many changes. Searches use the same connection, and see these changes.
/// Errors: the first one stays in `failure`, and nothing is committed after it.
class index_file {
public:
  /// Opens or creates the file.
  /// Errors: `fault::foreign` if it was made for another `identity`.
  static result<std::unique_ptr<index_file>> open(const std::string& path,
                                                  std::string_view identity);

  explicit index_file(connection db);

  connection& db() {
    return db_;
  }

  const std::optional<error>& failure() const {
    return failure_;
  }

  /// Runs `query` to its end, and calls `f` at each row.
  template <class F>
  void each(statement& query, F f) {
    if (!failure_)
      check(query.each(f));
  }

  void run(statement& query);

  /// Returns false, and keeps the error, if `x` is one.
  bool check(const result<void>& x);

  /// Each commit stores the progress together with the rows. Advance it only
  /// after the rows are changed.
  index_progress& progress(group_id group) {
    return progress_[group];
  }

  /// Calls `step` with 0 to `n - 1`, and commits whenever enough has changed.
  /// Rows may be changed only here, or copies of them could outlast them.
  void change(std::size_t n, const std::function<void(std::size_t)>& step);

  /// Counts bytes of pages that the open transaction keeps in memory.
  void note_changed(std::size_t bytes) {
    changed_bytes_ += bytes;
  }

  /// Records that text has been deleted or replaced.
  void note_removal() {
    has_removed_ = true;
  }

  /// True if removed text may still be in the files.
  bool has_removed() const {
    return has_removed_;
  }

  void commit();

  /// Commits and empties the WAL, which removes the old versions of all pages.
  void erase_removed();

  static constexpr std::size_t page_bytes = 4'096;

private:
  void prepare(std::string_view identity);
  void load_progress();
  void begin();

  connection db_;
  std::optional<error> failure_;
  std::map<group_id, index_progress> progress_;
  std::map<group_id, index_progress> saved_;
  std::size_t changed_bytes_ = 0;
  /// An earlier process may have ended before it emptied the WAL.
  bool has_removed_ = true;
};

} // namespace jindou::storage
