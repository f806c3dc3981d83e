// Connects the service of the off-site copy to the node.

#include "apps/node/backup/offsite/offsite_wiring.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "apps/node/backup/offsite/offsite_options.hpp"
#include "apps/node/backup/offsite/offsite_service.hpp"
#include "apps/node/cluster/member_secrets.hpp"
#include "configs/src/command_line.hpp"

#include <utility>

namespace jindou::app {

static_assert(storage::offsite::history_age_max_ms
              == actors::inspection::alert_rows::offsite_history_old.threshold
                   * storage::offsite::day_ms);

result<void, configs::config_error> check_offsite(const option_values& x) {
  if (x.backup.url.empty())
    return {};
  const auto access = offsite::access_to(x.backup.url, x);
  auto text = access ? "" : access.error().context;
  if (x.backup.dir.empty())
    text = "backup.url: the off-site copy needs backup.dir, because it begins "
           "with a scheduled backup";
  else if (!x.backup.log_on)
    text = "backup.url: the off-site copy needs backup.log-on";
  if (text.empty())
    return {};
  return configs::config_error{.key = text.substr(0, text.find(':')),
                               .text = text};
}

result<void, start_error> add_offsite(actors::service_host& to,
                                      const offsite_node& of) {
  const auto& x = *of.config;
  if (x.backup.url.empty())
    return {};
  auto access = offsite::access_to(x.backup.url, x);
  if (!access)
    return start_error{configs::exit_config, access.error().context};
  auto named = secret_paths_of(x);
  named.insert(named.begin(),
               {of.config_file, x.jwt.secret_file, x.jwt.jwks_file,
                x.jwt.ca_file, x.moderation.words_file});
  std::erase(named, "");
  to.add<offsite::offsite_service>(
    actors::service_id::offsite,
    offsite::offsite_parts{
      of.config,
      access->for_node(x.node.data_dir),
      of.data_uuid,
      {x.node.data_dir, std::move(named)},
      of.backups,
      of.clock,
      storage::backup_log::restore_note::read(x.node.data_dir, of.data_uuid)});
  return {};
}

} // namespace jindou::app
