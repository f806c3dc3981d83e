#pragma once

#include "actors/inspection/table.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// The parts that both forms of `find` share. Pure.
namespace jindou::actors::inspection {

using found_row = std::vector<std::string>;

std::vector<column> found_columns();

/// `what` is "user" or "channel".
found_row found_name(const char* what, const std::string& name);

found_row found_message(const channel_key& channel, const stored_message& x);

/// Converts a rejected SEND from the response of `events`.
found_row found_rejection(const table& events, const found_row& row);

/// Copies from the response of `events` which nodes have not responded.
void add_silent_of_events(table& to, const table& events);

/// Parses milliseconds since 1970, or a time such as `2026-03-01T14:30+08:00`.
/// The seconds are optional. The zone is required, and can be `Z`.
std::optional<std::uint64_t> ms_or_moment_in(std::string_view text);

} // namespace jindou::actors::inspection
