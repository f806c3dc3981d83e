#pragma once

#include "storage/backup/restore/restore.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <filesystem>
#include <string>

namespace jindou::test {

/// Restores a backup of `from` into `into`. Returns the error text, or an empty
/// string on success.
inline std::string restore_copy(const member_store& from,
                                const member_store& into,
                                const storage::restore_target& to) {
  temp_folder backup;
  auto go_on = [](auto, auto) { return true; };
  if (from.drv.store)
    EXPECT_TRUE(from.drv.store->look_at_files()); // releases its read lock
  from.sql("PRAGMA wal_checkpoint(TRUNCATE)");
  std::filesystem::copy_file(from.tables.path,
                             storage::copy_store_path(backup.path()));
  EXPECT_TRUE(storage::seal_copy(backup.path(), 5, go_on));
  auto done = storage::restore(backup.path(), into.folder.path(), go_on, to);
  return done ? "" : done.error().context;
}

} // namespace jindou::test
