#include "apps/node/restore/list_backups.hpp"

#include "apps/node/commands/command_output.hpp"
#include "apps/node/restore/backup_catalog.hpp"

namespace jindou::app {

int list_backups(const configs::options& chosen) {
  auto catalog = backup_catalog::open(chosen, *chosen.maintenance.list_backups);
  if (!catalog)
    return complain(catalog.error().text, catalog.error().code);
  if (const auto any = catalog->spans().candidates({}); !any)
    return complain(any.error());
  say("{}", catalog->spans().table());
  return catalog->report_damage() ? configs::exit_damaged : configs::exit_ok;
}

} // namespace jindou::app
