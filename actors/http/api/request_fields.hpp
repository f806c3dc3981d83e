#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/basics/ids.hpp"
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

/// Rows of one call below /import.
constexpr std::size_t import_rows_max = 10'000;

/// An array of at most as many objects.
std::vector<json_fields> import_rows(json_fields& x, std::string_view name);

} // namespace jindou::actors::http
