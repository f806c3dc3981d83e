#pragma once

#include "apps/node/start/start_error.hpp"
#include "configs/src/options.hpp"
#include "storage/backup/restore/sources/backup_source.hpp"

#include <memory>
#include <string>

namespace jindou::app {

/// Returns `given`, or else `backup.url`, or else `backup.dir`.
std::string source_address(const configs::options& chosen,
                           const std::string& given);

/// Returns the source at the address that a command names. An empty address
/// stands for `backup.url`, or else `backup.dir`.
result<std::unique_ptr<storage::backup_source>, start_error>
open_backup_source(const configs::options& chosen, std::string address);

} // namespace jindou::app
