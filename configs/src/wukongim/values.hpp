#pragma once

#include "configs/src/wukongim/settings.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// Parses single values by the rules of WuKongIM v2. v3 shares most of them.
/// Pure.
namespace jindou::configs::wk {

/// Returns nothing for a value that v2 reads as false although it does not say
/// so, such as `yes`.
std::optional<bool> boolean_of(const setting& x);

/// Returns nothing for a value that v2 cannot read.
std::optional<std::int64_t> number_of(std::string text);

/// Parses a Go duration, such as `1m30s` or `1.5h`. A number without a unit
/// counts nanoseconds. Returns nothing for a value that v2 cannot read.
/// Units: nanoseconds.
std::optional<std::int64_t> duration_of(std::string_view text);

/// Converts a listen address to `ip:port`. For example, `tcp://:5100` becomes
/// `0.0.0.0:5100`.
std::string listen_address(const std::string& text);

/// Returns the path of jindou's log file in WuKongIM's folder for logs.
std::string log_file_in(const std::string& folder);

/// Splits a list at white space and at the bytes of `more`.
std::vector<std::string> items_of(std::string_view text,
                                  std::string_view more = {});

} // namespace jindou::configs::wk
