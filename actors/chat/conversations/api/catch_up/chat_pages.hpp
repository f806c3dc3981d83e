#pragma once

#include "actors/chat/conversations/api/catch_up/changed_chats.hpp"
#include "actors/chat/conversations/api/catch_up/ranked_chats.hpp"
#include "actors/chat/conversations/api/chat_filter.hpp"
#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>
#include <set>
#include <vector>

/// Chooses the chats of /conversation/page.
namespace jindou::actors::http {

/// POST /conversation/page.
struct chat_page_request {
  /// The user, the labels, the size of the page and the form of its rows.
  conversation_sync_request rows;
  std::optional<chat_rank> after = {};
  /// If it has a value, the page has only chats of these channels.
  std::optional<std::set<channel_key>> channels = {};
  chat_filter filter = chat_filter::all;

  /// True if the response names each of `channels`, as a row or as removed.
  bool is_lookup() const {
    return channels && !after && filter == chat_filter::all
           && rows.labels.empty();
  }
};

chat_page_request parse_chat_page(json_fields& x);

/// Ranks all chats that a full catch-up would list, and keeps one page.
waiting<result<ranked_chats>> rank_chats(http_call& call,
                                         const chat_page_request& by);

/// Returns those of `by.channels` that the user's list does not have.
waiting<result<std::vector<changed_chat>>>
removed_chats(http_call& call, const chat_page_request& by);

} // namespace jindou::actors::http
