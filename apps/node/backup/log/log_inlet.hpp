#pragma once

#include "actors/basics/synchronized.hpp"
#include "messages/options.hpp"
#include "messages/raft/raft_host.hpp"
#include "storage/backup/log/entry_queue.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <string>

namespace jindou::app {

/// What other parts of the node pass to the service of the backup log. It
/// outlives the runs of that service. Any thread may use it, and no function
/// blocks.
class log_inlet {
public:
  /// Beyond it, the service searches `files.dir` for the further files.
  static constexpr std::size_t waiting_files_max = 10'000;

  /// Returns null if the node keeps no backup log.
  static std::shared_ptr<log_inlet> for_node(const option_values& x);

  const std::shared_ptr<storage::backup_log::entry_queue>& entries() const {
    return entries_;
  }

  void add_committed(const apply_order& x) const;

  // -- files that have arrived in files.dir -----------------------------------

  struct new_files {
    std::deque<std::string> keys;
    /// If it has a value, `keys` can lack files that have arrived since then.
    std::optional<std::uint64_t> unlisted_since_ms;

    bool empty() const {
      return keys.empty() && !unlisted_since_ms;
    }
  };

  void add_file(const std::string& key);
  void add_files_since(std::uint64_t time_ms);
  bool has_files() const;
  new_files take_files();

  // -- scheduled backups ------------------------------------------------------

  /// The number of scheduled backups that have asked for a new segment, and the
  /// number of those whose segment is published.
  std::atomic<std::uint64_t> segments_asked{0};
  std::atomic<std::uint64_t> segments_begun{0};

private:
  std::shared_ptr<storage::backup_log::entry_queue> entries_
    = std::make_shared<storage::backup_log::entry_queue>();
  mutable actors::synchronized<new_files> files_;
};

/// These two return null for a null inlet.
std::function<void(const apply_order&)>
observer_for(std::shared_ptr<log_inlet> x);
std::shared_ptr<storage::backup_log::entry_queue>
entries_of(const std::shared_ptr<log_inlet>& x);

} // namespace jindou::app
