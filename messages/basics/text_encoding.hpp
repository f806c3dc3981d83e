#pragma once

#include <string>
#include <string_view>

namespace jindou {

/// Returns the content of a text file without its byte order mark. If that mark
/// says UTF-16, it converts the text to UTF-8. Other bytes are unchanged.
std::string as_utf8(std::string_view text);

/// Returns `text` with ASCII letters in lower case. Other bytes are unchanged.
std::string lower_case(std::string_view text);

} // namespace jindou
