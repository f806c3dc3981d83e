#pragma once

#include "actors/basics/moderation/word_entry.hpp"
#include "messages/basics/result.hpp"

#include <string>
#include <string_view>

/// Reads a word list in the forms in which people download one: plain lines, a
/// spreadsheet, a YAML list or JSON. Pure.
namespace jindou::moderation {

/// Reads a whole file, which `decoded_text` has converted.
/// Errors: a sentence, if no line of such a file can be used.
result<word_entries, std::string> read_word_lines(std::string_view text);

} // namespace jindou::moderation
