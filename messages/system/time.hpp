#pragma once

#include "messages/basics/result.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Dates with times, as text. Units: ms since 1970, unless a name says seconds.
namespace jindou {

/// Returns the time of this machine's clock, which can jump.
std::uint64_t machine_clock_ms();

/// Parses `2027-03-01 14:02`, and the times that the product, systemd and
/// `date` print. Without `Z`, `UTC` or an offset, the time is in the local
/// zone. `now` gives the year of a date that has none. Errors: a text with the
/// cause, also for a local time that daylight saving time skips or repeats, or
/// if `TZ` names no known zone.
result<std::uint64_t, std::string>
parse_moment(std::string_view text, std::chrono::system_clock::time_point now
                                    = std::chrono::system_clock::now());

/// Like `parse_moment`, but the text must have `Z`, `UTC` or an offset. This is
/// for a time from another machine, whose local zone is unknown.
std::optional<std::uint64_t> parse_moment_with_zone(std::string_view text);

/// Formats a time in UTC. `format` has the fields of `strftime`.
std::string utc_text(std::int64_t seconds, const std::string& format);

/// Reverses `utc_text`. Returns nothing for a text that it cannot have made.
std::optional<std::int64_t> utc_seconds_in(std::string_view text,
                                           const std::string& format);

/// Returns a time as the log has it: `2026-01-31T12:00:00.123Z`.
std::string timestamp_text(std::int64_t ms);

/// Returns the local time with its offset, and with milliseconds unless they
/// are 0: `2027-03-01 14:02:00 +01:00`. `parse_moment` accepts it.
std::string moment_text(std::uint64_t ms);

} // namespace jindou
