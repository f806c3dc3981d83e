#pragma once

#include <string>
#include <string_view>

namespace jindou {

/// The kind of output into which untrusted text is inserted.
enum class line_kind : unsigned char {
  plain,
  /// The inside of a JSON string. Quotes and backslashes are escaped too.
  json,
};

/// Appends `text` to `out` in a form that is safe to display on one line.
/// Control characters, line breaks and text direction marks become escape
/// sequences. Invalid UTF-8 becomes U+FFFD. All untrusted text must pass
/// through this function before it reaches a log or a terminal.
/// Shape: if `text` is compact JSON, the result is JSON with the same meaning.
void append_visible(std::string& out, std::string_view text,
                    line_kind where = line_kind::plain);

/// Returns `text` in a form that is safe to display on one line. See
/// `append_visible`.
std::string visible(std::string_view text);

/// Returns `text` without control characters, line breaks and the characters
/// that change the direction of a range of text. It keeps joiners and the marks
/// for one position, such as U+200F, because names in many languages need them.
std::string without_controls(std::string_view text);

/// True if `without_controls` changes the text.
inline bool has_controls(std::string_view text) {
  return without_controls(text).size() != text.size();
}

} // namespace jindou
