#include "actors/basics/moderation/shown_markdown.hpp"
#include "actors/basics/moderation/word_lines.hpp"
#include "actors/basics/moderation/word_list.hpp"
#include "tests/fuzz/target.hpp"

#include <algorithm>

// The same bytes are the file of a word list, and the text of a message. A list
// without exceptions must reject each of its own keywords.

namespace jindou::fuzz {

namespace word_lists_target {
namespace {

using namespace moderation;

void check_own_keywords(std::string_view file, const word_list& words) {
  const auto entries = read_word_lines(file);
  if (!entries || std::ranges::any_of(entries->all, &word_entry::is_exception))
    return;
  for (const auto& x : entries->all)
    require(words.line_for("well, " + x.text + " then") != 0);
}

void run(byte_span input) {
  const auto text = as_text(input);
  const auto shown = shown_markdown(text);
  require(shown.size() <= text.size());
  const auto words = word_list::parse(text);
  if (!words)
    return;
  require(words->warnings().size() <= word_entries::warnings_max + 2);
  require(words->line_for(text) <= text.size());
  require(words->line_for(shown) <= text.size());
  // Only `parse` converts a file with a byte order mark.
  if (!text.empty() && static_cast<unsigned char>(text.front()) < 0xef)
    check_own_keywords(text, *words);
}

inputs seeds() {
  return {bytes_of("# list\nscam\r\nfree money\ncasino*\n*hole\na$$\n赌博\n"),
          bytes_of("dick\n!moby dick\n\"a, b\",3\nx|y\nz (note)\n🖕\n"),
          bytes_of("words:\n  - 'one' # note\n  - “two”\n1. three\n"),
          bytes_of("{\"name\":\"x\",\n\"words\":[\"a\\\"b\",\n\"c\",7]}"),
          bytes_of("s**c**` a `m [a](b(c))![d][e] \\* &#x61;&auml;&shy;_f_")};
}

} // namespace
} // namespace word_lists_target

const target word_lists{"word_lists", word_lists_target::run,
                        word_lists_target::seeds};

} // namespace jindou::fuzz
