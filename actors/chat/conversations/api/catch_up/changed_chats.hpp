#pragma once

#include "actors/chat/conversations/api/catch_up/sync_cursor.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Decides what one page of a catch-up says about a user's chats. Pure.
namespace jindou::actors::http {

enum class chat_fate : std::uint8_t { listed, deleted, left };

/// A chat in which something has changed.
struct changed_chat {
  conversation_view of;
  chat_news news = {};
  channel_end end = {};
  chat_fate fate = chat_fate::listed;
};

/// Collects the chats of one page, in the order of their keys.
class changed_chats {
public:
  /// `left` has the conversations that the user has lost since the cursor.
  changed_chats(const sync_cursor& from, std::size_t page_size,
                std::vector<channel_key> left);

  /// Takes the next changed conversation. `readable` is the result of the read
  /// rule. Keys must ascend.
  void add(changed_chat x, bool readable);

  /// Call this when all conversations up to `key` have been added.
  void pass(const channel_key& key);

  /// Call this when all conversations have been added.
  void finish();

  /// True if the page is full, and another one must follow.
  bool has_more() const {
    return chats_.size() > page_size_;
  }

  std::vector<changed_chat> take();

private:
  void add_next_left();

  bool is_full_list_;
  std::size_t page_size_;
  /// Descending, so the next one is the last.
  std::vector<channel_key> left_;
  std::map<channel_key, changed_chat> chats_;
};

/// Returns a JSON object with the members that a catch-up adds to a row.
std::string change_members_json(const chat_news& x);

/// Adds `removed`, which names those of `page` that are not listed.
void add_removed(json_object& to, std::string_view uid,
                 const std::vector<changed_chat>& page);

/// How a device continues after a page.
struct next_cursor {
  std::string text;
  bool more = false;
};

/// Returns the first chats of `page`, with the first `listed` of those that
/// have a row.
std::vector<changed_chat> cut_after_rows(std::vector<changed_chat> page,
                                         std::size_t listed);

/// Returns the response. `rows` is the JSON array of the listed chats.
/// Shape: `reset` has a value on the first page of a full list.
std::string catch_up_json(std::string_view uid, std::string_view rows,
                          const std::vector<changed_chat>& page,
                          const next_cursor& next,
                          std::optional<reset_reason> reset);

} // namespace jindou::actors::http
