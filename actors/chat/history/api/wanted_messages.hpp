#pragma once

#include "actors/chat/history/api/brief_form.hpp"
#include "actors/chat/history/message_query.hpp"
#include "actors/http/api/json/json_body.hpp"

#include <optional>
#include <string>
#include <string_view>

/// Parses the requests that look up individual messages. Pure.
namespace jindou::actors::http {

struct wanted_messages : message_query {
  std::string login_uid = {};
  /// Overrides the option `http.peer-channel-id`.
  std::optional<bool> peer_channel_id = {};
  brief_form brief = {};
};

/// Reads `message_seqs`, `message_ids` and `client_msg_nos`.
void read_wanted_lists(json_fields& x, wanted_messages& to);

/// Parses the body of POST /messages.
wanted_messages parse_wanted_messages(json_fields& x);

/// Parses the body of POST /message.
wanted_messages parse_wanted_message(json_fields& x);

/// Parses the query of GET /message/byclientmsgno.
result<wanted_messages, api_error> parse_wanted_number(std::string_view query);

/// Parses the query of GET /channel/last_message. The result names no message.
result<wanted_messages, api_error> parse_wanted_last(std::string_view query);

} // namespace jindou::actors::http
