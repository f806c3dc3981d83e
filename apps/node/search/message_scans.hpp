#pragma once

#include "messages/search/message_scan.hpp"

#include <functional>
#include <string>

namespace jindou::app {

/// Returns a function that starts a scan of the store in `data_dir`. Each scan
/// has its own thread and connection, so it delays neither the applier nor a
/// history read. Only one thread may call the function. Destroying its last
/// copy waits for the running scans.
/// Errors: `errc::busy` if too many scans run, and `errc::unavailable`.
std::function<void(message_scan)> message_scans(const std::string& data_dir);

} // namespace jindou::app
