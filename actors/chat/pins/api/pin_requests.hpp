#pragma once

#include "actors/chat/history/api/brief_form.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/conversations/inbox_commands.hpp"
#include "messages/chat/pins/pin_commands.hpp"

#include <string>

/// The requests for pinned messages. Pure.
namespace jindou::actors::http {

/// POST /message/pin. The action fills in the user and the sequence numbers.
command::pin_put parse_pin(json_fields& x);

/// POST /message/pins.
struct pins_request {
  /// It can be empty for the manager.
  std::string login_uid;
  /// The stored id.
  channel_key channel;
  brief_form brief = {};
};

pins_request parse_pins(json_fields& x);

} // namespace jindou::actors::http
