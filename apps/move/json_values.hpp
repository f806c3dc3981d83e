#pragma once

#include "messages/basics/ids.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <set>
#include <string>

/// Reads answers. v2 leaves out what is zero, so a field that is missing, or of
/// another type, reads as null, 0 or "".
namespace jindou::moving {

using json = nlohmann::json;
using uid_set = std::set<std::string>;

const json& field(const json& x, const char* name);
std::string text_in(const json& x, const char* name);
std::uint64_t number_in(const json& x, const char* name);

/// The strings of an array, or the fields `uid` of its objects.
uid_set uids_in(const json& xs);

/// From and to the fields `channel_id` and `channel_type`.
channel_key channel_in(const json& x);
json json_of(const channel_key& x);

/// The same as the query of a URL, and as the report names it.
std::string query_of(const channel_key& x);
std::string name_of(const channel_key& x);

/// For a part of a URL.
std::string percent_encoded(const std::string& text);

} // namespace jindou::moving
