#pragma once

#include "actors/inspection/table.hpp"

#include <string>
#include <string_view>

/// `jindou-shell`, the command-line client that inspects a running node.
namespace jindou::shell {

/// Formats a value for table output, such as `1,204`, `3.4 ms` or `1.5 GiB`.
std::string for_people(std::string_view text, actors::inspection::kind is);

/// Formats a value for JSON or CSV output. Numbers have no unit, durations are
/// in milliseconds, and times have the same format as in the log.
std::string for_programs(std::string_view text, actors::inspection::kind is);

/// Returns the field name for JSON or CSV output, which ends with the unit, as
/// in `age_ms`.
std::string name_with_unit(std::string_view name, actors::inspection::kind is);

/// Replaces control characters with escapes such as `\x1b`, so that the text
/// cannot control the terminal. Invisible characters become escapes such as
/// `\u{200b}`, so that different names look different.
std::string harmless(std::string_view text);

/// Returns the number of terminal columns that `text` occupies.
std::size_t width_of(const std::string& text);

} // namespace jindou::shell
