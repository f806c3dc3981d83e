#pragma once

#include "messages/basics/result.hpp"

#include <string>
#include <string_view>
#include <system_error>

namespace jindou {

using file_result = result<void, std::error_code>;

/// Returns the value of `errno`.
std::error_code last_file_error();

/// Replaces or creates a file that only its owner can read. It syncs the file
/// and its folder, so it blocks on the disk. A crash or an error leaves the old
/// or the new content, and never a part.
file_result replace_file(const std::string& path, std::string_view content);

/// Returns the file that `replace_file` writes first. A crash can leave it. So
/// whoever must erase the content of `path` also deletes this file.
std::string draft_of_file(const std::string& path);

/// Makes the names in a folder durable, if its file system can do that.
file_result sync_folder(const std::string& path);

/// Returns the content of a text file as UTF-8, without a byte-order mark.
/// UTF-16 needs that mark. Other bytes are unchanged, and so is broken UTF-16,
/// which the caller then rejects as it rejects any binary file.
std::string decoded_text(std::string_view bytes);

} // namespace jindou
