#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
#include "messages/basics/result.hpp"
#include "messages/wire/frame.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Fields that the requests of several subjects have. Pure.
namespace jindou::actors::http {

/// A name that must not be blank.
std::string needed_name(json_fields& x, std::string_view name);

/// `channel_id`, not blank and as long as a stored id can be, and
/// `channel_type`.
channel_key read_stored_channel(json_fields& x);

/// `header`.
wire::header_flags read_header(json_fields& x);

/// Refuses a sender that would spoil the id of a channel with two ends.
void need_plain_sender(json_fields& x, std::uint8_t type, std::string_view uid);

/// Reads `channel_id` and `channel_type`, unchecked.
channel_key read_channel(json_fields& x);

/// The same of a query, with an id that can be stored.
result<channel_key, bad_request> parse_channel_query(std::string_view query);

/// What a user does with the channel that it names.
enum class channel_use : std::uint8_t { read, send };

/// Returns the stored channel that `uid` means. An id with both ends (`a@b`) is
/// the stored one; else the id of a person channel names the other end, as does
/// that of an agent channel for a sender. Calls that speak for no user mean the
/// channel as it is written.
channel_key stored_channel(channel_key named, std::string_view uid,
                           channel_use use);

/// `uid`, which must not be blank.
std::string parse_uid(json_fields& x);

/// A body that is an array of uids.
std::vector<std::string> parse_names(json_fields& x);

/// Rejects a request that lists no uid.
void need_uids(json_fields& x, const std::vector<std::string>& uids);

/// Rows of one call below /import.
constexpr std::size_t import_rows_max = 10'000;

/// An array of at most as many objects.
std::vector<json_fields> import_rows(json_fields& x, std::string_view name);

} // namespace jindou::actors::http
