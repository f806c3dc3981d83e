#pragma once

#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// A date with a time, as an operator writes and reads it.
/// Units: ms since 1970.
namespace jindou::configs {

/// Parses `2027-03-01 14:02`. A `T` can replace the space. Seconds, their
/// fraction, and `Z`, `UTC` or an offset can follow. Without one of the last
/// three, the time is in the local zone.
/// Errors: a text with the cause, also for a local time that daylight saving
/// time skips or repeats.
result<std::uint64_t, std::string> parse_moment(std::string_view text);

/// Returns the local time with its offset, and with milliseconds unless they
/// are 0: `2027-03-01 14:02:00 +01:00`. `parse_moment` accepts it.
std::string moment_text(std::uint64_t ms);

} // namespace jindou::configs
