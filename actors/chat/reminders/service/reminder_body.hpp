#pragma once

#include "actors/chat/reminders/service/unread_chat.hpp"

namespace jindou::actors::reminders {

/// The content of one request of `msg.unread`.
struct reminder {
  /// Of each chat, a request has at most so many of the newest messages.
  static constexpr std::size_t messages_max = 5;

  std::string id;
  std::string uid;
  std::string name = {};
  /// Shape: each has a message.
  std::vector<unread_chat> chats = {};
};

/// Many servers accept 100 KiB by default.
constexpr std::size_t full_body_bytes = 48 << 10;

/// Returns the JSON of a request. The chats that would exceed `full_bytes` have
/// only their newest message, without its payload, and no long `extra`. Pure.
std::string body_of(const reminder& x,
                    std::size_t full_bytes = full_body_bytes);

} // namespace jindou::actors::reminders
