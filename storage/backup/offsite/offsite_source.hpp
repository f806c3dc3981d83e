#pragma once

#include "storage/backup/offsite/format/archive.hpp"
#include "storage/backup/restore/sources/backup_source.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::storage::offsite {

/// True for a URL, and for a folder that has an off-site copy.
bool is_offsite_address(const std::string& x);

std::unique_ptr<backup_source> open_source(const offsite_access& access,
                                           bool with_files);

/// Each of `for_files` downloads users' files in a thread of its own. Without
/// any, the source leaves the files out.
std::unique_ptr<backup_source> source_in(archive from,
                                         std::vector<archive> for_files);

} // namespace jindou::storage::offsite
