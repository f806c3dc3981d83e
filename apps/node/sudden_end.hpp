#pragma once

#include "storage/error.hpp"

#include <string>

/// Ends the process immediately after a fatal error, so that the node sends no
/// further responses.
namespace jindou::app {

[[noreturn]] void end_at_once(int code);

/// Logs a store failure and ends the process. The node cannot continue, because
/// after a failed write its memory holds data that is not on disk.
void store_failed(const storage::error& e);

void host_failed(const std::string& why);

} // namespace jindou::app
