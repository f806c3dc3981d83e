#include "apps/node/wiring/users/job_steps.hpp"

#include "messages/catalog/command.hpp"
#include "messages/raft/cache_validity.hpp"

#include <algorithm>
#include <utility>

namespace jindou::app {

namespace {

actors::waiting<void> run_step_of_wave(actors::service_context& context,
                                       actors::waiting<result<void>> step,
                                       result<void>& to, std::size_t& running) {
  to = co_await std::move(step);
  if (--running == 0)
    context.wake();
}

} // namespace

group_id data_group_count(const actors::service_context& context) {
  return static_cast<group_id>(context.node().slots().groups.size() - 1);
}

bool leads_group(const actors::service_context& context, group_id group) {
  return context.node().slots().cache_validity->leads(group);
}

actors::waiting<result<void>>
write_job_values(const actors::service_context& context, group_id group,
                 std::vector<command::any> commands) {
  auto call = context.call();
  auto res = actors::first_error(
    co_await call.propose(data_owner::group(group), commands));
  if (res)
    context.note_success();
  co_return res;
}

actors::waiting<std::vector<result<void>>>
run_in_waves(actors::service_context& context, std::size_t count,
             std::size_t at_once, numbered_step step) {
  std::vector<result<void>> res(count);
  for (std::size_t i = 0; i < count;) {
    auto running = std::min(at_once, count - i);
    for (const auto end = i + running; i < end; ++i)
      context.start(run_step_of_wave(context, step(i), res[i], running));
    // NOLINTNEXTLINE(bugprone-infinite-loop): the steps count it down
    while (running != 0)
      co_await context.wait_for_work();
  }
  co_return res;
}

} // namespace jindou::app
