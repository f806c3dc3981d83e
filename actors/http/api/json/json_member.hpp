#pragma once

#include <string>
#include <string_view>

/// Functions for JSON that is passed on without being interpreted. They remove
/// whitespace, and preserve names, member order and the digits of numbers.
/// Pure.
namespace jindou::actors::http {

/// Returns `json` without whitespace. Returns "" if it is `null` or not valid
/// JSON.
std::string compact_json(std::string_view json);

/// Returns the value of the member `name` of `object` as compact JSON. Names
/// match case-insensitively, and the last value other than `null` wins. Returns
/// "" if there is none, or if the JSON is invalid.
/// Shape: `name` is in lower case.
std::string json_member(std::string_view object, std::string_view name);

} // namespace jindou::actors::http
