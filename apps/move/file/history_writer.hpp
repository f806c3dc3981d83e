#pragma once

#include "apps/move/file/chat_plan.hpp"
#include "apps/move/file/request_sink.hpp"

#include <cstdint>
#include <functional>
#include <string_view>
#include <vector>

namespace jindou::moving {

/// Takes the name of a step, and how much of its total is done.
using progress_fun
  = std::function<void(std::string_view, std::uint64_t, std::uint64_t)>;

struct history_writing {
  item_stage& stage;
  request_sink& sink;
  import_tally& tally;
  progress_fun progress;
  /// Units: ms since 1970.
  std::uint64_t now = 0;
};

/// Writes the users, then the members and read positions of all chats, and then
/// the messages. So a chat with a message needs no earlier step again, and each
/// member sees the history, also if members see nothing from before their join.
void write_history(const history_writing& to,
                   const std::vector<chat_plan>& chats);

} // namespace jindou::moving
