#pragma once

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/ids.hpp"
#include "messages/options.hpp"
#include "messages/pools/views.hpp"

#include <map>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// By seq, what `streams_json` says of the messages that have streams.
using shown_streams = std::map<message_seq, std::string>;

/// Adds the members of a JSON object to those of the message `seq`.
void add_shown_members(shown_streams& to, message_seq seq, std::string object);

/// How the member `message_id` is written. `v3` is like `number`, and also
/// shows the uid of the system account, which is otherwise empty.
enum class id_form : std::uint8_t { number, text, v3 };

/// Adds `message_id` and `message_idstr`.
void add_message_id(json_object& to, message_id id, id_form form);

/// Begins an object with `channel_id` and `channel_type`.
json_object channel_json(const channel_key& x);

/// Writes a stored message as v2 shows it; the channel is named as its sender
/// named it, with the exceptions of v2. If `reader` is one of the two users of
/// a one-to-one chat, the channel is named after the other one instead.
std::string message_json(const channel_key& channel, const stored_message& x,
                         const shown_streams& streams = {},
                         std::string_view reader = {},
                         id_form ids = id_form::number);

/// Writes a message for `msg.notify`, with the verdict if it is a press.
std::string notified_json(const channel_key& channel, const stored_message& x,
                          press_verdict verdict, const option_values& options);

/// Writes a row of the update feed. It has the channel as given, and the id and
/// the sequence number as strings.
std::string feed_row_json(const channel_key& named, const stored_message& x);

/// Returns the sender as v2 shows it: empty for the system account.
std::string_view shown_sender(const stored_message& x);

/// The channel_id of that text. For a person channel the other end than
/// `from_uid`; of a command message the second part, its suffix included.
std::string_view shown_channel_id(const channel_key& channel,
                                  std::string_view from_uid);

/// Writes a message without those exceptions: sender and channel as they were
/// given.
std::string sent_message_json(const channel_key& as_sent,
                              const stored_message& x);

} // namespace jindou::actors::http
