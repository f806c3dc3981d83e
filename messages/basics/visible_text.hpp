#pragma once

#include <string>
#include <string_view>

namespace jindou {

/// What a text from anywhere is put into.
enum class line_kind : unsigned char {
  plain,
  /// Between the quotes of a JSON text.
  json,
};

/// Appends `text` so that it stays on its line and shows as what it is: control
/// characters, ends of lines and marks of direction become escapes, what is no
/// UTF-8 becomes U+FFFD. Everything that strangers can put into a line of a log
/// or a terminal passes here.
/// Shape: JSON stays the same JSON.
void append_visible(std::string& out, std::string_view text,
                    line_kind where = line_kind::plain);

/// The same as a text of its own.
std::string visible(std::string_view text);

} // namespace jindou
