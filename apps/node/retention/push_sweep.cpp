#include "apps/node/retention/push_sweep.hpp"

#include "actors/services/push_notifications/push_setup.hpp"
#include "apps/node/back_end/push_wiring.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <vector>

namespace jindou::app {

namespace {

void drop_old_push_rows(const retention_options& options,
                        actors::call_loop& loop, group_id group,
                        const std::vector<command::push_drop>& drops) {
  actors::proposal_list all;
  for (const auto& x : drops)
    all.add(data_owner::group(group), x);
  if (auto done = loop.run(loop.call().propose_all(std::move(all))))
    for (const auto& x : *done)
      options.counters->add(counter::push_registrations_expired, x.changed);
}

} // namespace

/// Reads the first pages of all groups at the start. The sweep sees the rest.
void push_sweep::look_at_providers(const retention_options& options,
                                   actors::call_loop& loop) {
  constexpr int pages_max = 4;
  constexpr auto life_ms = keyed::push_registration_row::life_ms;
  const auto now = static_cast<std::uint64_t>(options.node.cluster_ms());
  known_ = push_providers_in(*options.config);
  for (group_id group = 1; group < options.node.slots().groups.size();
       ++group) {
    fetch_old_push_rows query{group, {}, now - std::min(now, life_ms), {}};
    for (int page = 0; page < pages_max; ++page) {
      const auto found = loop.run(loop.call().read_local(query));
      if (found)
        warn_of(found->providers);
      if (!found || found->next.uid.empty())
        break;
      query.from = found->next;
    }
  }
}

void push_sweep::warn_of(const std::set<push_provider>& registered) {
  for (const auto x : registered) {
    if (std::ranges::count(*known_, x) != 0)
      continue;
    known_->push_back(x);
    spdlog::warn("[push-provider-off] devices are registered for the push "
                 "provider {}, but they get no push, because this node lacks "
                 "{}. Restore the provider's options, and restart the node.",
                 to_string(x), actors::device_push::option_of(x));
  }
}

/// After a failure, the next round finds the same rows again.
void push_sweep::step(const retention_options& options,
                      actors::call_loop& loop) {
  constexpr auto life_ms = keyed::push_registration_row::life_ms;
  if (!known_)
    look_at_providers(options, loop);
  // It is 0 while the clock may be wrong. Nothing ends then.
  const auto now = options.ages->confirmed();
  if (now <= life_ms || std::chrono::steady_clock::now() < next_)
    return;
  next_ = std::chrono::steady_clock::now() + std::chrono::minutes{1};
  const auto& slots = options.node.slots();
  for (group_id group = 1; group < slots.groups.size(); ++group) {
    if (!slots.cache_validity->leads(group))
      continue;
    auto& cursor = cursors_[group];
    const auto found = loop.run(loop.call().read_local(
      fetch_old_push_rows{group, cursor, now - life_ms, {}}));
    if (!found)
      continue;
    cursor = found->next;
    warn_of(found->providers);
    if (!found->drops.empty())
      drop_old_push_rows(options, loop, group, found->drops);
  }
}

} // namespace jindou::app
