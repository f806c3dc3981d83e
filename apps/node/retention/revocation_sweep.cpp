#include "apps/node/retention/revocation_sweep.hpp"

#include "messages/users/revocation.hpp"

#include <spdlog/fmt/fmt.h>

#include <map>
#include <vector>

namespace jindou::app {

void sweep_revocations(const retention_options& options,
                       actors::call_loop& loop, std::uint8_t part) {
  // It is 0 while the clock may be wrong. Nothing is obsolete then.
  const auto now = static_cast<std::int64_t>(options.ages->confirmed());
  const auto found = loop.run(loop.call().read_local(fetch_named_values{
    fmt::format("{}{:02x}", revocation_prefix, part), 0, {}}));
  if (!found)
    return;
  std::map<group_id, std::vector<command::any>> drops;
  for (const auto& x : *found)
    if (options.node.slots().cache_validity->leads(x.group)
        && is_obsolete_revocation(x.name, x.value, now,
                                  options.config->jwt.life_max)
        && drops[x.group].size() < limits::proposal_batch_entries_max)
      drops[x.group].emplace_back(command::control_drop{x.name});
  for (const auto& [group, all] : drops)
    if (!loop.run(loop.call().propose(data_owner::group(group), all)))
      return;
}

} // namespace jindou::app
