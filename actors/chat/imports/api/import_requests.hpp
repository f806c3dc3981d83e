#pragma once

#include "actors/chat/imports/api/imported_messages.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/imports/imported_reading_row.hpp"
#include "messages/pools/history.hpp"

#include <vector>

/// Parses and validates the messages and conversations that are imported from
/// another server. Pure.
namespace jindou::actors::http {

constexpr std::string_view imported_pins_text
  = "a channel can have at most 20 pinned messages";

/// The messages to import into one channel.
/// Shape: there is at least one message, and the sequence numbers are
/// consecutive.
struct imported_history {
  channel_key channel;
  std::vector<imported_message> messages;
  /// False for the data of WuKongIM v2, which comes with all read positions.
  bool counts_as_read = true;

  /// Returns the range of stored messages that must be read to check this
  /// import with `note_stored`. It covers the imported sequence numbers and the
  /// one before them.
  history_range overlap() const;

  /// True if the first message of the channel is still to be stored.
  bool begins_channel() const {
    return !messages.empty() && !messages.front().is_stored
           && messages.front().numbers.imported_seq == 1;
  }

  /// Marks the messages that the channel already has, and removes those that it
  /// has had.
  /// Errors: the import would leave a gap, a message differs from the stored
  /// one, or the range contains a message that was sent to this server instead
  /// of being imported.
  result<void, api_error> note_stored(const history& stored);
};

/// Parses the body of POST /import/messages.
std::vector<imported_history> parse_imported_histories(json_fields& x);

struct imported_conversations {
  std::vector<command::conversation_put> rows;
  /// They say for each chat whether the import has given its read position.
  std::vector<keyed::imported_reading_row> readings;
};

/// Parses the body of POST /import/conversations.
imported_conversations parse_imported_conversations(json_fields& x);

/// Parses the body of POST /import/conversations_remove.
std::vector<command::conversation_drop>
parse_removed_conversations(json_fields& x);

} // namespace jindou::actors::http
