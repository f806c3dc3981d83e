#include "actors/chat/push/service/push_sweep.hpp"

#include "actors/chat/push/service/push_setup.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/raft/cache_validity.hpp"

#include <spdlog/spdlog.h>

#include <algorithm>
#include <chrono>

namespace jindou::actors {

/// Reads the first pages of all groups at the start. The sweep sees the rest.
waiting<void> push_sweep::look_at_providers() {
  constexpr int pages_max = 4;
  constexpr auto life_ms = keyed::push_registration_row::life_ms;
  const auto& node = context_.node();
  const auto now = static_cast<std::uint64_t>(node.cluster_ms());
  for (group_id group = 1; group < node.slots().groups.size(); ++group) {
    fetch_old_push_rows query{group, {}, now - std::min(now, life_ms), {}};
    for (int page = 0; page < pages_max; ++page) {
      const auto found = co_await context_.call().read_local(query);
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
    if (std::ranges::count(known_, x) != 0)
      continue;
    known_.push_back(x);
    spdlog::warn("[push-provider-off] devices are registered for the push "
                 "provider {}, but they get no push, because this node lacks "
                 "{}. Restore the provider's options, and restart the node.",
                 to_string(x), device_push::option_of(x));
  }
}

waiting<void>
push_sweep::drop(group_id group,
                 const std::vector<command::push_drop>& drops) const {
  proposal_list all;
  for (const auto& x : drops)
    all.add(data_owner::group(group), x);
  auto call = context_.call();
  if (const auto done = co_await call.propose_all(std::move(all)))
    for (const auto& x : *done)
      counters_->add(counter::push_registrations_expired, x.changed);
}

/// After a failure, the next round finds the same rows again.
waiting<void> push_sweep::step(std::uint64_t confirmed_ms) {
  constexpr auto life_ms = keyed::push_registration_row::life_ms;
  if (!std::exchange(has_looked_, true))
    co_await look_at_providers();
  if (confirmed_ms <= life_ms || context_.now() < next_)
    co_return;
  next_ = context_.now() + std::chrono::minutes{1};
  const auto& slots = context_.node().slots();
  for (group_id group = 1; group < slots.groups.size(); ++group) {
    if (!slots.cache_validity->leads(group))
      continue;
    auto& cursor = cursors_[group];
    const fetch_old_push_rows query{group, cursor, confirmed_ms - life_ms, {}};
    const auto found = co_await context_.call().read_local(query);
    if (!found)
      continue;
    cursor = found->next;
    warn_of(found->providers);
    if (!found->drops.empty())
      co_await drop(group, found->drops);
  }
}

} // namespace jindou::actors
