#include "apps/node/users/user_task_options.hpp"

#include <chrono>

namespace jindou::app {

std::vector<node_id> user_task_options::members() const {
  std::vector<node_id> res;
  if (const auto status = cluster ? cluster->snapshot() : nullptr)
    for (const auto& x : status->members)
      if (x.listed.node() != own_id && x.listed.state != member_state::awaited
          && x.listed.state != member_state::lost)
        res.push_back(x.listed.node());
  res.push_back(own_id);
  return res;
}

actors::waiting<result<void>> save_applied(actors::node_call call,
                                           storage::scanned_store& store,
                                           group_id group) {
  using clock = std::chrono::steady_clock;
  constexpr std::chrono::milliseconds poll_interval{2};
  const start_checkpoint start{group, {}};
  const auto end = clock::now() + limits::request_deadline;
  const auto applied = co_await call.read_local(start);
  if (!applied)
    co_return applied.error();
  for (auto first = true; clock::now() < end; first = false) {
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
