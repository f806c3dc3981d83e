#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::http {

/// Path and query of a request target, as on the wire. The target may be a
/// whole URL: clients that believe in a proxy write it so (RFC 9112, 3.2.2).
struct target_parts {
  std::string_view path;
  std::string_view query;
};

target_parts split_target(std::string_view target);

/// Returns the decoded value of the first parameter called `name`; nothing if
/// there is none or its escapes are broken.
std::optional<std::string> query_value(std::string_view query,
                                       std::string_view name);

/// Returns true for the values `1` and `true` in any letter case, and nothing
/// if there is no such parameter.
std::optional<bool> query_flag(std::string_view query, std::string_view name);

/// True if the parameter `name` has two different values, or broken escapes.
/// `query_value` would then ignore a value that the caller has given.
bool is_ambiguous(std::string_view query, std::string_view name);

/// Says whether a path is that of a pattern, in which `{name}` stands for one
/// segment.
bool matches_path(std::string_view pattern, std::string_view path);

/// Returns segment `n` of a path, from 0, as it would stand in a query.
std::string path_value(std::string_view path, std::size_t n);

} // namespace jindou::actors::http
