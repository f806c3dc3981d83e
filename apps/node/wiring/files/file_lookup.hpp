#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/options.hpp"

#include <chrono>
#include <cstdint>
#include <string>

namespace jindou::app {

/// Looks for a file on the disk or in the bucket. It blocks for at most about
/// `timeout`.
/// Errors: why that is not known, in words.
result<stored_file, std::string> look_for_file(const option_values& options,
                                               const std::string& key,
                                               std::int64_t now_ms,
                                               std::chrono::seconds timeout);

} // namespace jindou::app
