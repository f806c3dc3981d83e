#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>

namespace jindou::app {

/// Lists the files of one user whose keys sort after `after`, in `files.dir` or
/// through `files.delete-url`. It blocks.
/// Shape: `prefix` is the `files_prefix_of` a user.
/// Errors: the cause in words, without a secret or a signed address.
result<file_page, std::string> list_files(const option_values& options,
                                          const std::string& prefix,
                                          const std::string& after,
                                          std::int64_t now_ms);

} // namespace jindou::app
