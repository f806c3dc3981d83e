#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// The request and the response of /conversation/search. Pure.
namespace jindou::actors::http {

constexpr std::size_t found_chats_max = 100;

struct chat_search {
  std::string uid;
  /// The normalized words of the keyword, without spaces.
  std::vector<std::string> terms;
  /// The stored id of the last chat that an earlier call has scanned.
  channel_key after = {};
  std::size_t limit = found_chats_max;
  /// A label list, which each chat must have.
  std::string labels = {};
};

chat_search parse_chat_search(json_fields& x);

struct named_chat {
  conversation_view of;
  /// The id by which the user names the chat.
  channel_key shown;
  /// It is empty if the chat has no name that the user may see.
  std::string name = {};
  /// The user only observes the group.
  bool observer = false;
  std::string labels = {};
  /// The user has deleted the group from the list, and is still in it.
  bool deleted = false;
};

/// True if the name has all terms, at any place. A chat without a name has its
/// id as the name. The beginning of a uid also finds that person.
bool is_found_by(const named_chat& x, std::span<const std::string> terms);

/// `scanned` is the last chat that the call has scanned, if more may follow.
/// A response with too many chats ends earlier, at the last one that it has.
std::string found_chats_json(std::vector<named_chat> found, std::size_t limit,
                             std::optional<channel_key> scanned);

} // namespace jindou::actors::http
