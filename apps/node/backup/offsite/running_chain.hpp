#pragma once

#include "actors/inspection/history/backup_report.hpp"
#include "storage/backup/offsite/upload/chain_keeper.hpp"
#include "storage/backup/offsite/upload/file_uploader.hpp"

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace jindou::app::offsite {

/// The chain that the service uploads. A job keeps it alive.
struct running_chain {
  struct waiting_file {
    storage::offsite::arrived_file file;
    /// It has arrived after this time. Units: ms since 1970.
    std::uint64_t since_ms = 0;
  };

  std::string history;
  /// It ends the jobs of the files and of the bases.
  std::shared_ptr<std::atomic<bool>> is_over;
  /// Each of these three belongs to the jobs of one lane.
  storage::offsite::log_uploader log;
  storage::offsite::file_uploader files;
  storage::offsite::chain_keeper keeper;
  /// Only the actor uses the rest.
  storage::offsite::log_tip tip = log.tip();
  storage::offsite::maintenance_state maintenance = keeper.state();
  storage::log_progress uploaded = {};
  bool has_more = true;
  std::deque<waiting_file> waiting = {};
  std::size_t files_dropped = 0;

  /// Adds the files that the log names after `uploaded`.
  void add_files(std::vector<storage::offsite::arrived_file> some);

  /// Removes the files that the last job has finished.
  void drop_finished_files();

  /// Leaves what it does not know yet as it is.
  void describe(actors::inspection::offsite_report& to) const;
};

} // namespace jindou::app::offsite
