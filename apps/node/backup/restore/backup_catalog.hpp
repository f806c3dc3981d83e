#pragma once

#include "apps/node/backup/restore/source_survey.hpp"
#include "apps/node/start/start_error.hpp"
#include "configs/src/options.hpp"
#include "storage/backup/restore/restore.hpp"
#include "storage/backup/restore/sources/span_choice.hpp"

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

/// What `--restore-from`, `--list-backups` and `--check-backup` share.
namespace jindou::app {

/// An open source, with its spans.
class backup_catalog {
public:
  /// See `open_backup_source`.
  static result<backup_catalog, start_error>
  open(const configs::options& chosen, const std::string& address);

  const storage::span_choice& spans() const {
    return spans_;
  }

  /// Describes this source for `newest_data`.
  storage::source_content content() const {
    return {{}, address_, spans_.all(), remains_};
  }

  /// Prints why no moment was chosen, and which ones exist. Returns the exit
  /// code.
  int reject(const std::string& why) const;

  /// Gets the base and the log of a moment for `job`.
  storage::result<storage::fetched_history>
  fetch(const storage::chosen_moment& x, const storage::store_restore& job,
        const storage::progress_fun& progress);

  /// Prints the corrupt parts that the source has found since the last call.
  /// Returns true if it has ever found one.
  bool report_damage();

private:
  backup_catalog(std::unique_ptr<storage::backup_source> source,
                 storage::span_choice spans);

  std::unique_ptr<storage::backup_source> source_;
  storage::span_choice spans_;
  std::string address_;
  std::vector<storage::restorable_span> remains_;
  std::size_t reported_ = 0;
};

storage::wanted_moment wanted_moment_of(const configs::options& chosen);

storage::restore_source restore_source_of(const storage::fetched_history& x,
                                          const storage::chosen_moment& moment,
                                          const configs::options& chosen);

/// Returns the exit code and the words for an error of a source or a restore.
start_error restore_fault(const storage::error& x);

/// Prints those words, and returns the exit code.
int complain_of_restore(const storage::error& x);

} // namespace jindou::app
