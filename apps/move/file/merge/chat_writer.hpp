#pragma once

#include "apps/move/file/merge/import_run.hpp"

#include <vector>

namespace jindou::moving {

/// Decides which chats the run may change, and writes the groups with their
/// members and profiles.
void write_chats(import_run& run, std::vector<chat_plan>& chats);

/// Freezes groups, and claims the chats that had no record. This comes last,
/// because a frozen group takes no pin of a user.
void finish_chats(import_run& run, const std::vector<chat_plan>& chats);

} // namespace jindou::moving
