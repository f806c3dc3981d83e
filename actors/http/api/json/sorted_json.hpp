#pragma once

#include <string>
#include <string_view>

/// Compares payloads by their meaning. Many JSON writers order the members of
/// an object differently in each process, so a retry can have other bytes.
/// Pure.
namespace jindou::actors::http {

/// Returns a JSON object without white space, with sorted members and with
/// uniform escapes. Numbers keep their digits. Returns `text` itself unless it
/// is valid UTF-8 that `parse_object` accepts.
/// Shape: checksums of the result are stored, so it must never change.
std::string sorted_json(std::string_view text);

/// True for equal bytes, and for two spellings of one JSON object.
bool is_same_json(std::string_view x, std::string_view y);

} // namespace jindou::actors::http
