#pragma once

#include "actors/services/supervision/service.hpp"

#include <cstddef>
#include <functional>
#include <vector>

/// What the parts of `user_eraser` share.
namespace jindou::app {

/// The data groups are numbered from 1 to this.
group_id data_group_count(const actors::service_context& context);

bool leads_group(const actors::service_context& context, group_id group);

/// Errors: also that of the first failed command.
actors::waiting<result<void>>
write_job_values(const actors::service_context& context, group_id group,
                 std::vector<command::any> commands);

using numbered_step = std::function<actors::waiting<result<void>>(std::size_t)>;

/// Runs `step` for the numbers below `count`, for `at_once` of them at the same
/// time. They then share their disk flushes. Returns their results in order.
/// Shape: no other coroutine calls `wait_for_work` meanwhile.
actors::waiting<std::vector<result<void>>>
run_in_waves(actors::service_context& context, std::size_t count,
             std::size_t at_once, numbered_step step);

} // namespace jindou::app
