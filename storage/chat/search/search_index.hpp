#pragma once

#include "messages/chat/search/search_port.hpp"
#include "messages/metrics/metrics.hpp"
#include "storage/chat/search/index_scan.hpp"
#include "storage/chat/search/index_updater.hpp"
#include "storage/store_health.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

struct index_options {
  std::string data_dir;
  /// Identifies the store. The index of another store is rebuilt.
  std::string store_id;
  index_rules rules;
  /// The index takes no new messages while the disk has less free space.
  std::uint64_t free_bytes_min = 0;
  /// Returns the node's wall clock. Units: ms since 1970.
  std::function<std::int64_t()> now;
  /// Returns a time that has certainly been reached. The index keeps the
  /// messages that expire later, whatever `expiry_time` returns.
  std::function<std::uint64_t()> confirmed_time = [] { return UINT64_MAX; };
  /// Returns the time by which a search skips expired messages.
  std::function<std::uint64_t()> expiry_time = now;
};

/// Ends the two parts of a search. Each function returns true when time is up.
struct search_deadlines {
  std::function<bool()> catch_up;
  std::function<bool()> scan;
};

/// The state of a search between two turns.
struct search_progress {
  /// Tells the files of one process apart. It is 0 before the catch-up.
  std::uint64_t file = 0;
  bool complete = false;
  scan_progress scan;
};

/// Deletes the search index of a data directory. Returns false on failure.
bool remove_search_index(const std::string& data_dir);

/// The search index of a node. It is derived from the store, so it rebuilds
/// itself after an error and never stops the node. One thread uses it.
/// Shape: only one task exists at a time, and its arguments outlive it.
class search_index {
public:
  search_index(index_options options, index_source& source,
               store_health& health, metrics& counters);

  /// Does some of the background work. A *round* of such steps visits each Raft
  /// group once. Returns true if the next step should follow without a pause.
  index_task<bool> step();

  /// Catches up in the groups of the query, and then runs it.
  /// Errors: those of `text_search`. After `errc::unknown`, a further call with
  ///         the same `progress` continues the search.
  index_read<text_hits> search(const text_query& query,
                               const search_deadlines& until,
                               search_progress& progress);

  /// Returns the state at the end of the last round.
  const search_status& status() const {
    return status_;
  }

  /// False before the first step, and while the file cannot be used.
  bool is_open() const {
    return file_ != nullptr;
  }

  /// Commits what is indexed, also while a task is waiting.
  void save();

private:
  struct round {
    std::int64_t began = 0;
    std::size_t next = 0;
    std::uint64_t lag = 0;
    bool has_changes = true;
    bool has_all_groups = true;
    bool more = false;
  };

  bool open();
  void recover(const error& why);
  bool is_usable();
  bool is_paused() const;
  index_task<bool> read_ends();
  index_task<bool> begin_round();
  index_task<bool> visit(const log_cursor& end);
  bool end_round();
  index_task<bool> catch_up_changes(const log_cursor& end,
                                    const std::function<bool()>& late);
  index_task<bool> catch_up(const text_query& query,
                            const std::function<bool()>& late);

  index_options options_;
  index_source& source_;
  store_health& health_;
  metrics& counters_;
  std::string path_;
  std::unique_ptr<index_file> file_;
  std::uint64_t files_opened_ = 0;
  std::optional<index_updater> updater_;
  std::vector<log_cursor> ends_;
  std::optional<round> round_;
  search_status status_{.on = true};
  /// The times of the last such actions. Units: ms since 1970.
  std::int64_t ends_read_ = 0;
  std::int64_t committed_ = 0;
  std::int64_t erased_ = 0;
  std::int64_t failed_ = 0;
  bool retries_at_once_ = true;
};

} // namespace jindou::storage
