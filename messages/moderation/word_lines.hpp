#pragma once

#include "messages/basics/result.hpp"
#include "messages/moderation/word_entry.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// Reads a word list in the forms in which people download one: plain lines, a
/// spreadsheet, a YAML list or JSON. Pure.
namespace jindou::moderation {

/// Removes the first line from `text`. It ends with LF, CR LF or CR.
std::string_view take_word_line(std::string_view& text);

/// True for a line that begins like a comment. `#tag` is a keyword.
bool is_word_comment(std::string_view line);

/// Returns why `line` is no text in UTF-8, or "".
std::string_view encoding_problem(std::string_view line);

/// Adds the entry of one line to `to`, or a warning if the line is unclear.
void read_word_line(std::string_view line, std::uint32_t number,
                    word_entries& to);

/// Reads a whole file, which `as_utf8` has converted.
/// Errors: a sentence, if no line of such a file can be used.
result<word_entries, std::string> read_word_lines(std::string_view text);

} // namespace jindou::moderation
