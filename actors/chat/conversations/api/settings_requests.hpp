#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/catalog/command.hpp"

#include <optional>

/// The parser of conversation settings. Pure.
namespace jindou::actors::http {

/// POST /conversation/settings.
struct settings_request {
  command::settings_put put;
  std::optional<bool> archived = {};
  std::optional<bool> unread = {};
  /// The newest message that the user has seen when archiving the chat.
  std::optional<message_seq> seen = {};
  message_seq draft_reply_seq = 0;
};

settings_request parse_settings(json_fields& x);

} // namespace jindou::actors::http
