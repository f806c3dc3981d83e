#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

/// Parsers for single configuration values. Each parser returns `std::nullopt`
/// for invalid text. Pure.
namespace jindou::configs {

/// Returns `text` without the spaces, tabs and line breaks at its ends.
std::string without_white_space(std::string_view text);

/// Parses `true`, `yes`, `on` or `1` as true, and `false`, `no`, `off` or `0`
/// as false. The case of letters does not matter.
std::optional<bool> parse_bool(std::string_view text);

/// Parses an integer such as `7`, `-7`, `0x10` or `0b11`. A leading 0 means
/// base 8. If `bytes` is true, it also accepts sizes such as `2G`, `2 GiB` and
/// `512k`, whose units are powers of 1024.
std::optional<std::int64_t> parse_integer(std::string_view text, bool bytes);

/// Parses a duration, which is a whole number with a unit, such as `90s`, `3m`
/// or `1 hour`. Only `0` needs no unit.
/// Units: nanoseconds.
std::optional<std::int64_t> parse_time(std::string_view text);

} // namespace jindou::configs
