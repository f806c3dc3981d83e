#pragma once

#include "actors/http/api/http_call.hpp"
#include "messages/catalog/command.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Walks through the chats of a user in the order of their activation. Those
/// that have none follow in the order of their channels.
namespace jindou::actors::http {

/// The place of a chat in that order. The default comes before all chats.
struct list_place {
  /// It is 0 for a chat without an activation. Units: µs since 1970.
  std::uint64_t activated_us = 0;
  channel_key channel = {};

  /// Returns a text that `parse` reverses. It is never empty.
  std::string cursor() const;
  static std::optional<list_place> parse(std::string_view cursor);
};

struct placed_chat {
  /// If the user has no conversation, it has only the channel.
  conversation_view of;
  std::uint64_t activated_us = 0;

  list_place place() const {
    return {activated_us, of.channel};
  }
};

struct placed_chats {
  std::vector<placed_chat> chats = {};
  /// The next page continues after this place.
  list_place passed = {};
  bool is_last = false;
};

/// Returns the first `limit` chats after `after`. The caller must still apply
/// the read rule. The work is limited, so any page can have fewer, or none.
waiting<result<placed_chats>> read_placed_chats(node_call& call,
                                                std::string uid,
                                                list_place after,
                                                std::size_t limit);

/// Returns the command that lets reading a chat activate it, if the dialect has
/// that rule, the chat exists and the user may read it.
waiting<result<std::vector<command::any>>>
activation_by_reading(http_call& call, std::string uid, channel_key channel);

/// Returns the command that ends the activation of a chat, if it has one.
waiting<result<std::vector<command::any>>>
end_of_activation(node_call& call, std::string uid, channel_key channel);

} // namespace jindou::actors::http
