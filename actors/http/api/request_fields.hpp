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

/// Reads `channel_id` and `channel_type`. The id must not be blank. It may be
/// as long as a stored id, which can consist of two uids and the command
/// suffix.
channel_key read_stored_channel(json_fields& x);

/// Reads the message flags from the `header` object.
wire::header_flags read_header(json_fields& x);

/// Rejects a sender uid that contains @, # or & if the channel is a one-to-one
/// or agent channel. The uid becomes part of the id of such a channel and would
/// make it ambiguous.
void need_plain_sender(json_fields& x, std::uint8_t type, std::string_view uid);

/// Reads `channel_id` and `channel_type`. The id may be empty.
channel_key read_channel(json_fields& x);

/// Reads `channel_id` and `channel_type` from a URL query. The id must be
/// storable and not blank.
result<channel_key, bad_request> parse_channel_query(std::string_view query);

/// Whether a request reads from a channel or sends to it.
enum class channel_use : std::uint8_t { read, send };

/// Converts the channel that user `uid` names in a request to the key under
/// which it is stored. An id with two uids (`a@b`) is already the stored id.
/// Otherwise the id of a one-to-one channel is the uid of the other user, and
/// it is combined with `uid`. The same applies to an agent channel when
/// sending. Endpoints that do not act for a user take the id as written.
channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use);

/// Reads the channel of a request that changes stored messages, and returns its
/// stored id. The two uids of a one-to-one or agent channel are accepted in
/// either order. Otherwise a request with the wrong order would return 200 but
/// affect no messages.
channel_key read_changed_channel(json_fields& x);

/// Parses a number that has only digits and no leading zeros.
std::optional<std::uint64_t> decimal_in(std::string_view text);

/// Reads the field `uid`, which must not be blank.
std::string parse_uid(json_fields& x);

/// Parses a body that is a JSON array of uids.
std::vector<std::string> parse_names(json_fields& x);

/// Rejects a request that lists no uid.
void need_uids(json_fields& x, const std::vector<std::string>& uids);

/// The maximum number of rows in one request to an /import endpoint.
constexpr std::size_t import_rows_max = 10'000;

/// Reads the array of objects `name`, and rejects the request if it has more
/// than `import_rows_max` elements.
std::vector<json_fields> import_rows(json_fields& x, std::string_view name);

} // namespace jindou::actors::http
