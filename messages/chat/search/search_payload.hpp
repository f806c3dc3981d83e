#pragma once

#include "messages/chat/streams/message_event.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

/// Finds the searchable texts of a message. Pure.
namespace jindou::search {

/// Splits the option `search.keys`. The text of streams belongs to the first
/// key of the result, which is `content` if the option names it.
std::vector<std::string> payload_keys(std::string_view option);

using text_members = std::map<std::string, std::string, std::less<>>;

/// The outermost members of a JSON object that a search uses.
struct payload_fields {
  /// The member `type`, if it is a whole number.
  std::optional<std::int64_t> type;
  /// The members that are strings.
  text_members texts;
  /// True if any member is a number, a truth value, a list or an object.
  bool has_other_values = false;

  /// Returns an empty text if there is no such member.
  std::string_view text(std::string_view key) const;
};

/// Returns nothing unless `json` is one JSON object. Of two members with the
/// same name, the last counts. With `keys`, other strings are left out.
std::optional<payload_fields>
read_fields(std::string_view json, std::span<const std::string> keys = {});

/// True if the member `content` is itself a JSON object or array, and the type
/// is not 1 (text). That is data for a program, which no preview may show.
bool has_json_content(const payload_fields& x);

/// Returns the JSON object `json`, in which `members` replace or add members.
/// Anything else than an object counts as an empty object. Of the other
/// members, those that `html` names get all their strings escaped as HTML.
/// Shape: `html` is sorted.
std::string with_members(std::string_view json, const text_members& members,
                         std::span<const std::string> html = {});

/// True if stream events can add text to the message.
bool has_streams(const command::append_message& x);

/// Returns nothing for a message that no search finds: a command, or a message
/// that has neither a JSON object as payload nor streams.
std::optional<payload_fields> fields_of(const command::append_message& x,
                                        std::span<const std::string> keys);

/// True if the streams of a message include the event `stream.finish`.
bool is_finished(std::span<const stream_state> streams);

/// Returns the text of a stream, or the member `text` of its snapshot.
std::string text_of_stream(const stream_state& x);

/// Returns the text of those streams of a message that have ended and have had
/// no private event, with a line break between them.
std::string stream_text(std::span<const stream_state> streams);

} // namespace jindou::search
