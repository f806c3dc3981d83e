#include "apps/node/backup/restore/open_source.hpp"

#include "apps/node/backup/offsite/offsite_options.hpp"
#include "configs/src/command_line.hpp"
#include "storage/backup/offsite/offsite_source.hpp"
#include "storage/backup/restore/sources/local_source.hpp"

#include <utility>

namespace jindou::app {

std::string source_address(const configs::options& chosen,
                           const std::string& given) {
  if (!given.empty())
    return given;
  return chosen.backup.url.empty() ? chosen.backup.dir : chosen.backup.url;
}

result<std::unique_ptr<storage::backup_source>, start_error>
open_backup_source(const configs::options& chosen, std::string address) {
  address = source_address(chosen, address);
  if (address.empty())
    return start_error{configs::exit_config,
                       "name the place of the backups, or pass the options of "
                       "the node, which have backup.url or backup.dir"};
  if (address == chosen.backup.url
      || storage::offsite::is_offsite_address(address)) {
    const auto access = offsite::access_to(address, chosen);
    if (!access)
      return start_error{configs::exit_config, access.error().context};
    return storage::offsite::open_source(*access,
                                         !chosen.maintenance.without_files);
  }
  return std::unique_ptr<storage::backup_source>{
    std::make_unique<storage::local_source>(std::move(address))};
}

} // namespace jindou::app
