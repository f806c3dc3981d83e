#pragma once

#include "messages/basics/ids.hpp"

#include <nlohmann/json_fwd.hpp>

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

/// Helpers that read JSON responses. v2 omits fields whose value is zero. A
/// field that is missing or has the wrong type is therefore read as null, 0 or
/// "".
namespace jindou::moving {

using json = nlohmann::json;
using uid_set = std::set<std::string>;

const json& field(const json& x, const char* name);
std::string text_in(const json& x, const char* name);
std::uint64_t number_in(const json& x, const char* name);

/// Returns `x` as compact JSON. Bytes that are not UTF-8 become U+FFFD.
std::string text_of(const json& x);

/// True if `name` is only white space. v2 stores such names, but jindou ignores
/// them.
bool is_blank_name(std::string_view name);

/// Returns `name` for a line of the report. A long name is shortened and gets a
/// checksum, so that different names stay different.
std::string shortened(const std::string& name);

/// Returns the uids in a JSON array, without blank ones. Each element is either
/// a string or an object with the field `uid`.
uid_set uids_in(const json& xs);

/// These two functions convert between a channel key and a JSON object with the
/// fields `channel_id` and `channel_type`.
channel_key channel_in(const json& x);
json json_of(const channel_key& x);

/// `query_of` formats a channel key as a URL query. `name_of` formats it for a
/// line of the report.
std::string query_of(const channel_key& x);
std::string name_of(const channel_key& x);

} // namespace jindou::moving
