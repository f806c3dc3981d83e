#pragma once

#include "actors/chat/conversations/api/active_chats.hpp"
#include "actors/http/api/http_call.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// One row of /conversation/list.
struct chat_list_row {
  placed_chat chat;
  message_seq unread = 0;
  /// The newest message, if the user may see one.
  std::optional<stored_message> last = {};
};

struct chat_list_page {
  std::vector<chat_list_row> rows = {};
  /// The chats that the user has lost, and the disbanded ones.
  std::set<channel_key> lost = {};
  list_place passed = {};
  bool is_last = false;
  /// Those of the payloads in `rows`.
  std::size_t bytes = 0;
};

/// Reads the page after `after`. The last page also names the chats that the
/// user has left.
/// Errors: those of a Raft group that cannot be read. Otherwise a caller would
/// take its chats for deleted ones.
waiting<result<chat_list_page>> read_chat_list(http_call& call, std::string uid,
                                               list_place after,
                                               std::size_t limit);

} // namespace jindou::actors::http
