#include "actors/chat/polls/service/poll_sweep.hpp"

#include "messages/catalog/command.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/raft/cache_validity.hpp"

#include <vector>

namespace jindou::actors {

namespace {

/// One sweep of a Raft group makes at most so many proposals.
constexpr int poll_pages_per_sweep_max = 10;

/// Returns true if more polls may be due.
waiting<bool> close_due_polls(node_call call, group_id group,
                              std::uint64_t now) {
  const fetch_polls query{group};
  const auto found = co_await call.read_local(query);
  if (!found)
    co_return false;
  std::vector<command::any> all;
  for (const auto& x : found->polls)
    if (!takes_votes(x, now))
      all.emplace_back(command::poll_close{x.channel, x.seq});
  if (all.empty())
    co_return false;
  const auto done = co_await call.propose(data_owner::group(group), all);
  co_return done&& all.size() == query.limit;
}

} // namespace

waiting<void> sweep_polls(const service_context& context,
                          std::uint64_t confirmed_ms) {
  const auto& slots = context.node().slots();
  for (group_id group = 1; group < slots.groups.size(); ++group) {
    auto more = slots.cache_validity->leads(group);
    for (int i = 0; more && i < poll_pages_per_sweep_max; ++i)
      more = co_await close_due_polls(context.call(), group, confirmed_ms);
  }
}

} // namespace jindou::actors
