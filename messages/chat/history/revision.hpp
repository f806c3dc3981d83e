#pragma once

#include "messages/basics/result.hpp"
#include "messages/chat/history/revision_commands.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// A *revision* is the current state of a message that was edited or deleted.
/// The revision of a deleted message is called a *tombstone*. See
/// docs/adr/0013-edits-and-deletions.md.
namespace jindou {

/// Orders the edits and deletions of one Raft group. It is derived from the log
/// index, so it is the same on every node and never used twice.
using change_number = std::uint64_t;

/// Returns the number of the change that the log entry `index` makes to the
/// `item`th message that it names.
constexpr change_number change_number_of(std::uint64_t index,
                                         std::size_t item) {
  return index * command::messages_delete::messages_max + item;
}

/// Returns the highest number that a change up to the log entry `index` has.
constexpr change_number last_change_of(std::uint64_t index) {
  return change_number_of(index + 1, 0) - 1;
}

/// False for commands, noPersist messages and streamed messages.
bool is_editable(const command::append_message& x);

/// The part of an edit that its caller chooses.
struct edit_wish {
  std::string_view payload;
  std::uint64_t expected_version = 0;
  std::string_view request_id;
  /// The mention list of the payload, or "".
  std::string_view mentions = {};
  /// The list of its managed file keys, or "".
  std::string_view file_keys = {};
  /// The back end can bring back each released file of the chat.
  bool is_from_back_end = false;
  /// Says whether the presses of a card stay. By default, its changes decide.
  std::optional<bool> keeps_presses = {};
};

/// Returns `message_edit::payload_digest`. It stays in the store after later
/// edits. It includes the request id, so that one table of guessed payloads
/// does not fit all edits.
std::uint64_t digest_of_edit(std::string_view request_id,
                             std::string_view payload);

/// Returns the command that edits the message `x` of `channel`.
/// Errors: `errc::too_large`.
result<command::message_edit> edit_of(const channel_key& channel,
                                      const stored_message& x, edit_wish wish);

/// Returns the item of `messages_delete` for the message or tombstone `x`.
command::deleted_message deletion_of(const stored_message& x);

} // namespace jindou
