#pragma once

#include "apps/move/api_client.hpp"
#include "apps/move/file/chat_plan.hpp"

#include <vector>

namespace jindou::moving {

/// Reads from the node how far an earlier run has come with each chat. It
/// rejects a channel whose chat has other messages, and stops `log` if the node
/// does not respond.
void read_node_progress(api_client& node, report& log, item_stage& stage,
                        std::vector<chat_plan>& chats, import_tally& tally);

} // namespace jindou::moving
