#include "apps/node/wiring/users/saved_state.hpp"

#include "messages/basics/try.hpp"

#include <chrono>

namespace jindou::app {

namespace {

constexpr std::chrono::milliseconds saved_poll_interval{2};

/// A full row journal takes up to 200 steps, and each waits for a flush.
constexpr auto compaction_wait_max = 6 * limits::request_deadline;

actors::waiting<result<void>>
wait_for_compaction(const actors::service_context& context,
                    storage::scanned_store& store, group_id group,
                    raft::log_index index) {
  const auto end = context.now() + compaction_wait_max;
  while (context.now() < end) {
    const auto done = store.has_compacted(group, index);
    if (!done)
      co_return errc::unavailable;
    if (*done)
      co_return result<void>{};
    co_await context.sleep_for(saved_poll_interval);
  }
  co_return errc::unknown;
}

} // namespace

actors::waiting<result<void>>
save_applied(const actors::service_context& context,
             storage::scanned_store& store, group_id group) {
  auto call = context.call();
  const start_checkpoint start{group, {}};
  const auto end = context.now() + limits::request_deadline;
  CO_TRY(applied, co_await call.read_local(start));
  for (auto first = true; context.now() < end; first = false) {
    const auto saved = store.saved_index(group);
    if (!saved)
      co_return errc::unavailable;
    if (*saved >= applied)
      co_return co_await wait_for_compaction(context, store, group, applied);
    // An earlier state checkpoint may have been in the way.
    if (!first)
      static_cast<void>(co_await call.read_local(start));
    co_await call.pause(saved_poll_interval);
  }
  co_return errc::unknown;
}

actors::waiting<result<void>>
save_all_applied(const actors::service_context& context,
                 storage::scanned_store& store,
                 const storage::store_health& health) {
  auto call = context.call();
  CO_TRY(co_await call.catch_up(call.data_groups()));
  const auto groups = context.node().slots().groups.size();
  for (group_id group = 1; group < groups; ++group) {
    if (health.damaged(group))
      continue;
    CO_TRY(co_await save_applied(context, store, group));
  }
  co_return result<void>{};
}

} // namespace jindou::app
