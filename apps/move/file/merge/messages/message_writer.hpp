#pragma once

#include "apps/move/file/merge/import_run.hpp"

#include <vector>

namespace jindou::moving {

/// Adds the messages that the node lacks, changes those that it has, and plans
/// the read positions.
void write_messages(import_run& run, std::vector<chat_plan>& chats);

} // namespace jindou::moving
