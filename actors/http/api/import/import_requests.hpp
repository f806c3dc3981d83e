#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/command.hpp"
#include "messages/pools/history.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// Messages and conversations that come from another server. Pure.
namespace jindou::actors::http {

struct imported_message {
  /// Without its texts, which are views there.
  command::append_message numbers;
  std::uint64_t time = 0; // milliseconds since 1970
  std::string from_uid;
  std::string client_msg_no;
  std::string topic;
  std::string payload;

  /// Its views point into this and into `channel`.
  command::append_message command_for(const channel_key& channel) const;
};

/// Shape: at least one message; seqs follow each other.
struct imported_history {
  channel_key channel;
  std::vector<imported_message> messages;

  /// What is to be read for `drop_stored`: its seqs, and the one before.
  history_range overlap() const;

  /// Leaves the messages that the channel lacks.
  /// Errors: they would leave a gap, differ from those that are there, or stand
  ///         behind one that was sent here.
  result<void, bad_request> drop_stored(const history& stored);
};

/// POST /import/messages.
std::vector<imported_history> parse_imported_histories(json_fields& x);

/// POST /import/conversations.
std::vector<command::conversation_put>
parse_imported_conversations(json_fields& x);

} // namespace jindou::actors::http
