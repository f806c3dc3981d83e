#pragma once

#include "storage/start/data_folder.hpp"
#include "storage/start/store_start.hpp"

#include <string>

/// The reasons for which a node rejects its data directory at the start.
namespace jindou::storage {

/// Reads the identity of the store, and compares it with the options.
/// Errors: `fault::foreign` and disk errors.
result<void> check_identity(connection& db, const store_options& x,
                            start_report& found);

/// Errors: `fault::membership` if `cluster.members` does not fit the store.
result<void> check_members(const store_options& x, const start_report& found);

/// Rejects a new store on a disk with too little space, and any store while a
/// restore is unfinished.
result<void> check_space(const data_folder& folder, const store_options& x);

/// Returns the error for a missing store that the file `sign` refers to.
error store_gone(const std::string& path, const std::string& sign);

/// Makes all these checks without changing or locking the directory, so a node
/// may be running in it. `existing` is `x.dir`, or its nearest existing parent.
result<void> preview_start(store_options x, const std::string& existing);

} // namespace jindou::storage
