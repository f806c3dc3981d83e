#pragma once

#include "storage/backup/offsite/errors.hpp"
#include "storage/plain_file.hpp"

#include <cstddef>
#include <string>
#include <string_view>

namespace jindou::storage::offsite {

/// Reads the next `bytes` of a file. It returns fewer only at the end.
result<std::string> read_next(plain_file& file, std::size_t bytes);

/// Errors: `fault::not_found`, also for anything but a regular file, `corrupt`
/// for a file with more than `bytes_max`, and those of the disk.
result<std::string> read_whole_file(const std::string& path,
                                    std::size_t bytes_max);

/// Creates the file and its folders if they are missing. It syncs nothing.
result<void> append_to_file(const std::string& path, std::string_view bytes);

} // namespace jindou::storage::offsite
