#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/log/commands/command.hpp"
#include "messages/pools/history.hpp"

#include <cstdint>
#include <string>
#include <vector>

/// Parses and validates the messages and conversations that are imported from
/// another server. Pure.
namespace jindou::actors::http {

struct imported_message {
  /// The log command for this message, with only its numeric fields set. The
  /// command cannot own strings, so they are stored in the members below.
  command::append_message numbers;
  std::uint64_t time = 0; // The time of the message in ms since 1970.
  std::string from_uid;
  std::string client_msg_no;
  std::string topic;
  std::string payload;
  /// The `managed_key_list_of` the payload.
  std::string file_keys;

  /// Returns the command that appends this message. Its string views point into
  /// this object and into `channel`.
  command::append_message command_for(const channel_key& channel) const;
};

/// The messages to import into one channel.
/// Shape: there is at least one message, and the sequence numbers are
/// consecutive.
struct imported_history {
  channel_key channel;
  std::vector<imported_message> messages;

  /// Returns the range of stored messages that must be read to check this
  /// import with `drop_stored`. It covers the imported sequence numbers and the
  /// one before them.
  history_range overlap() const;

  /// Removes from `messages` those that the channel already has.
  /// Errors: the import would leave a gap, a message differs from the stored
  /// one, or the range contains a message that was sent to this server instead
  /// of being imported.
  result<void, api_error> drop_stored(const history& stored);
};

/// Parses the body of POST /import/messages.
std::vector<imported_history> parse_imported_histories(json_fields& x);

/// Parses the body of POST /import/conversations.
std::vector<command::conversation_put>
parse_imported_conversations(json_fields& x);

/// Parses the body of POST /import/conversations_remove.
std::vector<command::conversation_drop>
parse_removed_conversations(json_fields& x);

} // namespace jindou::actors::http
