#pragma once

#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// Reads a word list in JSON. Pure.
namespace jindou::moderation {

struct json_word {
  std::string text;
  std::uint32_t line = 0;
};

/// True if `text` begins like a JSON array or object. A heading such as
/// `[English]` does not.
bool looks_like_json(std::string_view text);

/// Returns the strings of an array. It is the whole file, or the only array in
/// an object. In any other shape, a string could also be a note or an
/// exception. Errors: a sentence that names the line and the solution.
result<std::vector<json_word>, std::string>
read_json_words(std::string_view text);

} // namespace jindou::moderation
