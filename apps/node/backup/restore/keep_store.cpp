#include "apps/node/backup/restore/keep_store.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/backup/restore/identity_change.hpp"
#include "apps/node/backup/restore/undone_changes.hpp"
#include "apps/node/commands/command_output.hpp"
#include "storage/backup/restore/held_store.hpp"

#include <spdlog/spdlog.h>

namespace jindou::app {

int keep_store(const configs::options& chosen) {
  spdlog::set_level(spdlog::level::err); // See `restore_from`.
  const auto& dir = chosen.node.data_dir;
  const auto own = storage::read_store_of_node(dir);
  if (!own)
    return complain_of_restore(own.error());
  const auto found = survey_sources(chosen);
  const auto newest = storage::newest_data(*own, found.sources);
  const auto undone = newest ? changes_undone_by_store(chosen, *newest) : "";
  const identity_change change{chosen};
  const auto uuid = storage::restore_in_place(dir, change.target());
  if (!uuid)
    return complain_of_restore(uuid.error());
  change.finish(*uuid, storage::descent_after(*own, found.sources));
  say("kept the store in {} as {}\n", dir, *uuid);
  if (newest)
    say("{}. A restore now takes that history only with --history\n{}",
        newest->text(), undone);
  report_failures(found);
  return configs::exit_ok;
}

} // namespace jindou::app
