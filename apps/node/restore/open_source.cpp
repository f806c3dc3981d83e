#include "apps/node/restore/open_source.hpp"

#include "apps/node/offsite/offsite_source.hpp"
#include "apps/node/restore/local_source.hpp"
#include "configs/src/command_line.hpp"

#include <utility>

namespace jindou::app {

std::string source_address(const configs::options& chosen,
                           const std::string& given) {
  if (!given.empty())
    return given;
  return chosen.backup.url.empty() ? chosen.backup.dir : chosen.backup.url;
}

result<std::unique_ptr<backup_source>, start_error>
open_backup_source(const configs::options& chosen, std::string address) {
  address = source_address(chosen, address);
  if (address.empty())
    return start_error{configs::exit_config,
                       "name the place of the backups, or pass the options of "
                       "the node, which have backup.url or backup.dir"};
  if (address == chosen.backup.url || offsite::is_offsite_address(address)) {
    auto res = offsite::open_source(address, chosen);
    if (!res)
      return start_error{configs::exit_config, res.error().context};
    return *std::move(res);
  }
  return std::unique_ptr<backup_source>{
    std::make_unique<local_source>(std::move(address))};
}

} // namespace jindou::app
