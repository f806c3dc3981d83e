#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

/// The lists into which a user's chats are sorted. Pure.
#include "messages/policy/attention.hpp"

namespace jindou::actors::http {

enum class chat_filter : std::uint8_t {
  all,
  /// The chats that are not archived.
  inbox,
  /// Those of the inbox that have unread messages or are marked as unread.
  unread,
  /// Those of them that are not muted.
  alerting,
  archived,
};

/// Returns `all` for "", and nothing for an unknown name.
std::optional<chat_filter> chat_filter_named(std::string_view name);

bool passes(chat_filter list, const policy::attention& x);

} // namespace jindou::actors::http
