#pragma once

#include "apps/node/start/start_error.hpp"
#include "storage/error.hpp"

namespace jindou::app {

/// Why the store of a directory does not open: what is wrong with which file,
/// and what to do.
start_error store_fault(const std::string& dir, const storage::error& e);

/// Like `store_fault`, for a node that opens its store. If the options do not
/// fit the store, the code is that of a wrong configuration.
start_error open_fault(const std::string& dir, const storage::error& e);

/// How the process of a running node ends for this fault: with 74 if somebody
/// has to look at the disk first, with 1 if another start may do.
int code_of_failure(storage::fault what);

/// A fault in words, without what to do.
std::string words_of(const storage::error& e);

} // namespace jindou::app
