#pragma once

#include "storage/copies/copy_identity.hpp"
#include "storage/copies/copy_manifest.hpp"
#include "storage/copies/file_restore.hpp"

#include <string>
#include <vector>

namespace jindou::storage {

/// What a restore made.
struct restored_store {
  std::string data_uuid;
  std::uint64_t bytes = 0;
  /// The secret files that were already there and differ from the backup.
  std::vector<std::string> differing_secrets = {};
  restored_files files = {};
};

/// Makes the store of a data directory from a backup: the same messages, a new
/// identity. Secrets that lie there stay, those that are missing come from the
/// backup. The store gets its name last; until then, and when it fails, a file
/// says that there is to be one: starts refuse, another restore takes over.
/// The users' files are added to `files_dir`, unless that is empty.
/// Errors: `fault::corrupt` for a backup that is not whole, `foreign` for a
///         directory with a store, `newer_schema`, `locked`, `full`,
///         `membership` and those of the disk.
result<restored_store> restore(const std::string& backup_dir,
                               const std::string& data_dir,
                               const progress_fun& progress,
                               const restore_target& to = {},
                               const std::string& files_dir = {});

} // namespace jindou::storage
