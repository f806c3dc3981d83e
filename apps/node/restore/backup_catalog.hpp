#pragma once

#include "apps/node/restore/span_choice.hpp"
#include "apps/node/start/start_error.hpp"
#include "configs/src/options.hpp"
#include "storage/copies/restore.hpp"

#include <cstddef>
#include <memory>
#include <string>

/// What `--restore-from`, `--list-backups` and `--check-backup` share.
namespace jindou::app {

/// An open source, with its spans.
class backup_catalog {
public:
  /// See `open_backup_source`.
  static result<backup_catalog, start_error>
  open(const configs::options& chosen, const std::string& address);

  const span_choice& spans() const {
    return spans_;
  }

  /// Prints why no moment was chosen, and which ones exist. Returns the exit
  /// code.
  int reject(const std::string& why) const;

  /// Gets the base and the log of a moment for `job`.
  storage::result<fetched_history> fetch(const chosen_moment& x,
                                         const storage::store_restore& job,
                                         const storage::progress_fun& progress);

  /// Prints the corrupt parts that the source has found since the last call.
  /// Returns true if it has ever found one.
  bool report_damage();

private:
  backup_catalog(std::unique_ptr<backup_source> source, span_choice spans);

  std::unique_ptr<backup_source> source_;
  span_choice spans_;
  std::size_t reported_ = 0;
};

wanted_moment wanted_moment_of(const configs::options& chosen);

storage::restore_source restore_source_of(const fetched_history& x,
                                          const chosen_moment& moment,
                                          const configs::options& chosen);

/// Returns the exit code and the words for an error of a source or a restore.
start_error restore_fault(const storage::error& x);

} // namespace jindou::app
