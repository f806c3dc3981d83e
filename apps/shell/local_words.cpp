#include "apps/shell/local_words.hpp"

#include "actors/inspection/request.hpp"

#include <algorithm>
#include <array>
#include <span>

namespace jindou::shell {

namespace {

namespace inspection = actors::inspection;

/// Quotes `word` if necessary, so that `words_of` parses it as one word again.
std::string as_one_word(const std::string& word) {
  if (!word.empty() && word.find_first_of(" \t\r\n\"'") == word.npos)
    return word;
  return inspection::quoted_word(word);
}

constexpr std::array<inspection::option, 1> watch_option{
  {{"watch", inspection::option::type::time, 100'000'000, 3'600'000'000'000,
    ""}}};

/// Stores `--watch`, `--json` or `-o` in `to`. Returns an error message, or an
/// empty string if the value is valid.
std::string take(const std::string& word, const std::string& value,
                 shell_line& to) {
  if (word == "--watch") {
    auto time = watch_time(value);
    to.watch = time.value_or(std::chrono::milliseconds{0});
    return time ? ""
                : "--watch must be a duration (such as 500ms or 2s) from 100ms "
                  "to 1h";
  }
  to.as = word == "--json" ? format::json : format_named(value);
  return to.as ? "" : "-o must be table, json or csv";
}

} // namespace

std::optional<std::chrono::milliseconds> watch_time(const std::string& text) {
  std::array<std::string, 2> words{"--watch", text};
  auto read = inspection::read_request(words, watch_option);
  if (!read)
    return std::nullopt;
  return std::chrono::duration_cast<std::chrono::milliseconds>(
    read->time("watch", {}));
}

result<shell_line, std::string> read_line(const std::string& line) {
  shell_line res;
  res.text = line;
  auto words = inspection::words_of(line);
  if (!words)
    return res; // Send the line unchanged. The node reports the syntax error.
  std::string rest;
  // The words from `--` on are arguments, whatever they look like.
  const auto end = std::ranges::find(*words, "--");
  for (auto i = words->begin(); i != end; ++i) {
    auto word = *i;
    std::string value;
    if (word.starts_with("--watch=")) {
      value = word.substr(word.find('=') + 1);
      word = "--watch";
    } else if ((word == "--watch" || word == "-o") && i + 1 != end) {
      value = *++i;
    }
    if (word != "--json" && word != "-o" && word != "--watch")
      rest += (rest.empty() ? "" : " ") + as_one_word(word);
    else if (auto wrong = take(word, value, res); !wrong.empty())
      return wrong;
  }
  for (auto i = end; i != words->end(); ++i)
    rest += " " + as_one_word(*i);
  res.text = rest;
  return res;
}

} // namespace jindou::shell
