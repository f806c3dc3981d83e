#pragma once

#include "actors/http/api/json/json_body.hpp"

#include <cstddef>
#include <string>

/// Parsers of the requests about missed command messages, with the checks of
/// WuKongIM v2. Pure.
namespace jindou::actors::http {

/// Who asks for missed commands, and for how many.
struct command_sync_request {
  std::string uid;
  std::size_t limit = 0;
};

/// POST /message/sync.
command_sync_request parse_command_sync(json_fields& x);

/// POST /message/syncack: whose last /message/sync has arrived.
std::string parse_command_ack(json_fields& x);

} // namespace jindou::actors::http
