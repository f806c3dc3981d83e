#pragma once

#include "storage/error.hpp"

#include <string>

/// How a node ends that must not answer anything any more.
namespace jindou::app {

[[noreturn]] void end_at_once(int code);

/// After a failed write what is in memory is more than what is on disk.
void store_failed(const storage::error& e);

void host_failed(const std::string& why);

} // namespace jindou::app
