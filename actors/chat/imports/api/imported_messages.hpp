#pragma once

#include "actors/chat/imports/api/import_form.hpp"
#include "actors/node_api/proposal_list.hpp"
#include "messages/catalog/command.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

/// One message of POST /import/messages, with what belongs to it. Pure.
namespace jindou::actors::http {

/// A reaction, or a pin, which has no emoji.
struct imported_mark {
  std::string uid;
  std::uint64_t time = 0; // In ms since 1970.
  std::string emoji = {};
};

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
  std::vector<imported_mark> reactions;
  std::optional<imported_mark> pin;
  /// The channel has the message already. Its reactions and its pin can still
  /// be missing, because they are entries of their own.
  bool is_stored = false;

  /// Returns the command that appends this message. Its string views point into
  /// this object and into `channel`.
  command::append_message command_for(const channel_key& channel) const;

  /// Adds the commands that store all of this.
  void add_commands(const channel_key& channel, proposal_list& to) const;
};

imported_message read_imported_message(json_fields& x, const import_form& form,
                                       const channel_key& channel);

} // namespace jindou::actors::http
