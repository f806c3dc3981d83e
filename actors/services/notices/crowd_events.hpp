#pragma once

#include "actors/services/notices/crowd_schedule.hpp"
#include "actors/services/notices/notice_sender.hpp"

#include <vector>

namespace jindou::actors {

/// Sends the event `group_state` for those of `all` that are crowds. It has the
/// same bytes for every viewer. If a read fails, or if more totals have changed
/// than one event holds, the rest goes back to `schedule`.
waiting<void> send_group_states(node_call& call, const notice_ports& to,
                                crowd_schedule& schedule,
                                std::vector<group_changes> all);

} // namespace jindou::actors
