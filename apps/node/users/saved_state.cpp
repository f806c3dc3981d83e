#include "apps/node/users/saved_state.hpp"

#include <chrono>

namespace jindou::app {

actors::waiting<result<void>>
save_applied(const actors::service_context& context,
             storage::scanned_store& store, group_id group) {
  constexpr std::chrono::milliseconds poll_interval{2};
  auto call = context.call();
  const start_checkpoint start{group, {}};
  const auto end = context.now() + limits::request_deadline;
  const auto applied = co_await call.read_local(start);
  if (!applied)
    co_return applied.error();
  for (auto first = true; context.now() < end; first = false) {
    const auto saved = store.saved_index(group);
    if (!saved)
      co_return errc::unavailable;
    if (*saved >= *applied)
      co_return result<void>{};
    // An earlier state checkpoint may have been in the way.
    if (!first)
      static_cast<void>(co_await call.read_local(start));
    co_await call.pause(poll_interval);
  }
  co_return errc::unknown;
}

} // namespace jindou::app
