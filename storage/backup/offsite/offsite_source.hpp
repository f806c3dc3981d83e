#pragma once

#include "apps/node/offsite/format/archive.hpp"
#include "apps/node/restore/backup_source.hpp"
#include "configs/src/options.hpp"

#include <memory>
#include <string>
#include <vector>

namespace jindou::app::offsite {

/// True for a URL, and for a folder that has an off-site copy.
bool is_offsite_address(const std::string& x);

/// Opens the off-site copy at `address`, with the keys of `options`.
result<std::unique_ptr<backup_source>>
open_source(const std::string& address, const configs::options& options);

/// Each of `for_files` downloads users' files in a thread of its own. Without
/// any, the source leaves the files out.
std::unique_ptr<backup_source> source_in(archive from,
                                         std::vector<archive> for_files);

} // namespace jindou::app::offsite
