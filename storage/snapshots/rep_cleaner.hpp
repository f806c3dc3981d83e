#pragma once

#include "storage/log/row_writer.hpp"
#include "storage/snapshots/unused_reps.hpp"

#include <cstddef>
#include <map>
#include <set>

namespace jindou::storage {

/// Deletes and overwrites the rows of unused reps, one small transaction at a
/// time. One scan of the log serves all reps. Its progress is stored, so it
/// continues after a restart.
class rep_cleaner {
public:
  explicit rep_cleaner(connection& db) : db_(&db), rows_(db) {
    // nop
  }

  /// Deletes some rows, but none of the reps in `kept`. Returns false if there
  /// was nothing to do. Rows in a corrupt page are left in place.
  /// Errors: as for `log_store::flush`.
  result<bool> step(const std::set<rep_t>& kept);

private:
  result<void> in_transaction(const unused_reps& all);
  result<void> delete_log_rows(const unused_reps& all, position from);
  result<void> delete_state_rows(rep_t rep);
  result<void> note_scanned(const unused_reps& all, position to);
  result<void> skip_corrupt_page(const unused_reps& all);

  connection* db_;
  row_writer rows_;
  /// The table in which each rep continues, as an index of `replica_tables`.
  std::map<rep_t, std::size_t> next_table_;
  /// The reps that have rows in a corrupt page. They keep their marks, so their
  /// numbers are not used again.
  std::set<rep_t> stuck_;
  bool damage_logged_ = false;
};

} // namespace jindou::storage
