#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/wire/frame.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Parsers for the fields that the requests of several endpoints share. Pure.
namespace jindou::actors::http {

/// Reads the string field `name`, and rejects the request if it is missing or
/// blank.
std::string needed_name(json_fields& x, std::string_view name);

/// The same for `json_fields::user`.
std::string needed_user(json_fields& x, std::string_view name);

/// Reads `channel_id` and `channel_type`. The id must not be blank. It may be
/// as long as a stored id, which can consist of two uids and the command
/// suffix.
channel_key read_stored_channel(json_fields& x);

/// The same, but the id of a one-to-one or customer service chat may have a
/// NUL. Before release 0.5.0, a client could start such a chat.
channel_key read_removable_channel(json_fields& x);

/// Reads a flag that may be missing, and rejects a number other than 0 or 1.
std::optional<bool> read_setting(json_fields& x, std::string_view name);

/// Reads up to `most` `labels` as a label list. It has no value if the field is
/// absent.
std::optional<std::string> read_label_list(json_fields& x, std::size_t most);

/// Reads the `labels` that each selected chat must have. "" selects all chats.
std::string read_label_filter(json_fields& x);

/// Returns the label list of `all`, and rejects a text that is no label.
std::string checked_label_list(json_fields& x, std::vector<std::string> all);

/// Reads the message flags from the `header` object.
wire::header_flags read_header(json_fields& x);

/// Rejects a sender uid that contains @, # or & if the channel is a one-to-one
/// or agent channel. The uid becomes part of the id of such a channel and would
/// make it ambiguous.
void need_plain_sender(json_fields& x, std::uint8_t type, std::string_view uid);

/// Reads `channel_id` and `channel_type`. The id may be empty.
channel_key read_channel(json_fields& x);

/// Reads `channel_id` and `channel_type` from a URL query. The id must be
/// storable and not blank. Rejects a query in which one of them, or
/// `login_uid`, has two values or a broken escape.
result<channel_key, api_error> parse_channel_query(std::string_view query);

/// Whether a request reads from a channel or sends to it.
enum class channel_use : std::uint8_t { read, send };

/// Converts the channel that user `uid` names in a request to the key under
/// which it is stored. An id with two uids (`a@b`) is already the stored id.
/// Otherwise the id of a one-to-one channel is the uid of the other user, and
/// it is combined with `uid`. The same applies to an agent channel when
/// sending. Endpoints that do not act for a user take the id as written.
///
/// A read of a one-to-one chat of two other users gets a key for which
/// `is_foreign_chat` is true. An empty `uid` names no user, and reads any chat.
channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use);

/// True if the request has named a chat of which its user is neither end. No
/// message has such a key, so every read of it finds nothing, and responds as
/// for a chat that was never used.
bool is_foreign_chat(const channel_key& x);

/// Returns the id by which the request has named a foreign chat.
std::string_view foreign_chat_id(const channel_key& x);

/// Rejects a request that would change a foreign chat.
void need_own_chat(json_fields& x, const channel_key& channel);

/// Reads `channel_id`, `channel_type` and `login_uid` of the calls for edits,
/// deletions and retention, and returns the stored id or a foreign chat. The
/// two uids of a one-to-one chat are accepted in either order. Otherwise a
/// request with the wrong order would return 200 but affect no messages.
channel_key read_channel_of_user(json_fields& x);

/// The same for `from_channel_id` and `from_channel_type`.
channel_key read_source_channel(json_fields& x);

/// The same as `read_channel_of_user`, for a change. It rejects a foreign chat.
channel_key read_changed_channel(json_fields& x);

/// The same, with the ids that `read_removable_channel` accepts.
channel_key read_purged_channel(json_fields& x);

/// Parses a number that has only digits and no leading zeros.
std::optional<std::uint64_t> decimal_in(std::string_view text);

/// Reads the user `uid`, which must not be blank.
std::string parse_uid(json_fields& x);

/// Reads the field `device_id`. An empty text counts as absent.
std::string read_device_id(json_fields& x);

/// Parses a body that is a JSON array of uids.
std::vector<std::string> parse_names(json_fields& x);

/// Rejects a request that lists no uid.
void need_uids(json_fields& x, const std::vector<std::string>& uids);

/// Reads a list of users who get messages, and rejects a guest among them.
std::vector<std::string> read_receivers(json_fields& x, std::string_view name);

/// The maximum number of rows in one request to an /import endpoint.
constexpr std::size_t import_rows_max = 10'000;

/// Reads the array of objects `name`, and rejects the request if it has more
/// than `import_rows_max` elements.
std::vector<json_fields> import_rows(json_fields& x, std::string_view name);

} // namespace jindou::actors::http
