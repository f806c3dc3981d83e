#pragma once

#include <string>
#include <string_view>

/// JSON that is passed on without being understood. It loses its white space;
/// names, order and numbers stay as they are. Pure.
namespace jindou::actors::http {

/// Returns the value of a text; empty for null, and for what is no JSON.
std::string compact_json(std::string_view json);

/// The same of the last member of an object that is called `name`, whatever its
/// case. Shape: `name` in lower case.
std::string json_member(std::string_view object, std::string_view name);

/// Of ASCII letters only.
std::string lower_case(std::string_view text);

} // namespace jindou::actors::http
