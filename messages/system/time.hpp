#pragma once

#include "messages/basics/result.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>

/// A date with a time, as an operator writes and reads it.
/// Units: ms since 1970.
namespace jindou::configs {

/// Parses `2027-03-01 14:02`, and the times that the product, systemd and
/// `date` print. Without `Z`, `UTC` or an offset, the time is in the local
/// zone. `now` gives the year of a date that has none. Errors: a text with the
/// cause, also for a local time that daylight saving time skips or repeats, or
/// if `TZ` names no known zone.
result<std::uint64_t, std::string>
parse_moment(std::string_view text, std::chrono::system_clock::time_point now
                                    = std::chrono::system_clock::now());

/// Returns the local time with its offset, and with milliseconds unless they
/// are 0: `2027-03-01 14:02:00 +01:00`. `parse_moment` accepts it.
std::string moment_text(std::uint64_t ms);

} // namespace jindou::configs
