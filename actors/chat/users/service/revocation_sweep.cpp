#include "actors/chat/users/service/revocation_sweep.hpp"

#include "messages/chat/users/revocation.hpp"
#include "messages/raft/cache_validity.hpp"

#include <spdlog/fmt/fmt.h>

#include <map>
#include <vector>

namespace jindou::actors {

waiting<void> sweep_revocations(const service_context& context,
                                std::uint8_t part, std::uint64_t confirmed_ms,
                                std::chrono::nanoseconds token_life_max) {
  const auto now = static_cast<std::int64_t>(confirmed_ms);
  const fetch_named_values query{
    fmt::format("{}{:02x}", revocation_prefix, part), 0, {}};
  const auto found = co_await context.call().read_local(query);
  if (!found)
    co_return;
  std::map<group_id, std::vector<command::any>> drops;
  for (const auto& x : *found)
    if (context.node().slots().cache_validity->leads(x.group)
        && is_obsolete_revocation(x.name, x.value, now, token_life_max)
        && drops[x.group].size() < limits::proposal_batch_entries_max)
      drops[x.group].emplace_back(command::control_drop{x.name});
  for (const auto& [group, all] : drops)
    if (!co_await context.call().propose(data_owner::group(group), all))
      co_return;
}

} // namespace jindou::actors
