#pragma once

#include <optional>
#include <string_view>
#include <vector>

/// Lists of web origins, as in the option `client-api.origins`: `*`, or entries
/// such as `https://example.com:8443` with commas between them. Pure.
namespace jindou {

/// Returns the entries of a list with commas, without the spaces around them.
std::vector<std::string_view> entries_of_list(std::string_view list);

/// Returns the first entry that no browser would send as `Origin`, if any.
std::optional<std::string_view> first_invalid_origin(std::string_view list);

/// Returns the value of `Access-Control-Allow-Origin` for a request from
/// `origin`, or "" if the list does not allow it. The result is a part of
/// `list`, so it never contains a text that only the caller has chosen.
std::string_view allowed_origin(std::string_view list, std::string_view origin);

} // namespace jindou
