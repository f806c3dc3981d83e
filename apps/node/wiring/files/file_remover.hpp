#pragma once

#include "messages/basics/result.hpp"
#include "messages/options.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace jindou::app {

/// True if the bucket lacks the file, so that an upload may still be running.
/// On the disk, `remove_file` ends such an upload. It blocks.
bool can_still_get_file(const option_values& options, std::string_view key,
                        std::int64_t now_ms);

/// Deletes a file from `files.dir`, or through `files.delete-url`. It blocks. A
/// file that does not exist counts as deleted.
/// Shape: `key` is well-formed, and `now_ms` is `node_port::external_ms`.
/// Errors: the cause in words, without a secret or a signed address.
result<void, std::string> remove_file(const option_values& options,
                                      std::string_view key,
                                      std::int64_t now_ms);

/// Fails if `dir`, the path of `files.dir`, is missing or is not mounted.
result<void, std::string> check_files_folder(const std::string& dir);

} // namespace jindou::app
