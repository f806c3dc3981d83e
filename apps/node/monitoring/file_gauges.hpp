#pragma once

#include "messages/chat/files/file_status.hpp"
#include "messages/metrics/metrics.hpp"

#include <memory>

namespace jindou::app {

/// Registers the gauges of the stored files and of their deletion.
void add_file_gauges(metrics& to, const std::shared_ptr<const file_status>& of);

} // namespace jindou::app
