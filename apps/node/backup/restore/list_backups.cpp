#include "apps/node/backup/restore/list_backups.hpp"

#include "apps/node/backup/restore/backup_catalog.hpp"
#include "apps/node/backup/restore/open_source.hpp"
#include "apps/node/commands/command_output.hpp"

#include <optional>
#include <utility>

namespace jindou::app {

namespace {

/// Names newer data than a restore of `listed` would bring back.
void note_newer_data(const backup_catalog& listed, source_survey found) {
  report_failures(found);
  found.sources.insert(found.sources.begin(), listed.content());
  const auto moment = listed.spans().choose({});
  const auto newest = storage::newest_data(
    moment ? std::optional{storage::held_data_of(moment->span)} : std::nullopt,
    found.sources);
  if (newest && (moment || !newest->option.empty()))
    complain("this list lacks data, because " + newest->text());
}

} // namespace

int list_backups(const configs::options& chosen) {
  const auto address = source_address(chosen, *chosen.maintenance.list_backups);
  auto others = survey_sources(chosen, address);
  auto catalog = backup_catalog::open(chosen, address);
  if (!catalog)
    return complain(catalog.error().text, catalog.error().code);
  const auto any = catalog->spans().candidates({});
  if (any)
    say("{}", catalog->spans().table());
  note_newer_data(*catalog, std::move(others));
  if (!any)
    return complain(any.error());
  return catalog->report_damage() ? configs::exit_damaged : configs::exit_ok;
}

} // namespace jindou::app
