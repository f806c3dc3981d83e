#include "actors/basics/moderation/json_words.hpp"

#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <utility>

namespace jindou::moderation {

namespace {

constexpr std::string_view json_word_blanks = " \t\r\n";

std::uint32_t line_breaks_in(std::string_view text) {
  return static_cast<std::uint32_t>(std::ranges::count(text, '\n'));
}

class json_word_listener final : public wire::json_listener {
public:
  explicit json_word_listener(std::string_view text) : rest_(text) {
    // nop
  }

  bool truth(bool) override {
    return !in_array_;
  }

  bool number(std::string_view digits) override {
    if (in_array_)
      found.push_back({std::string{digits}, line_});
    return true;
  }

  bool text(std::string_view x) override {
    pass_string();
    if (in_array_)
      found.push_back({std::string{x}, line_});
    return true;
  }

  bool begin_object() override {
    return !in_array_;
  }

  bool name(std::string_view) override {
    pass_string();
    return true;
  }

  bool begin_array() override {
    in_array_ = true;
    return !std::exchange(has_array, true);
  }

  bool end() override {
    in_array_ = false;
    return true;
  }

  std::vector<json_word> found;
  bool has_array = false;

private:
  /// The parser does not say where a string is, so this follows it in the text.
  void pass_string() {
    auto at = std::min(rest_.find('"'), rest_.size());
    line_ += line_breaks_in(rest_.substr(0, at));
    for (++at; at < rest_.size() && rest_[at] != '"';)
      at += rest_[at] == '\\' ? 2U : 1U;
    rest_.remove_prefix(std::min(at + 1, rest_.size()));
  }

  std::string_view rest_;
  std::uint32_t line_ = 1;
  bool in_array_ = false;
};

} // namespace

bool looks_like_json(std::string_view text) {
  const auto first = text.find_first_not_of(json_word_blanks);
  if (first == std::string_view::npos
      || (text[first] != '[' && text[first] != '{'))
    return false;
  const auto second = text.find_first_not_of(json_word_blanks, first + 1);
  return second != std::string_view::npos
         && std::string_view{"\"[]{}"}.find(text[second])
              != std::string_view::npos;
}

result<std::vector<json_word>, std::string>
read_json_words(std::string_view text) {
  using verdict = wire::json_extent::verdict;
  json_word_listener to{text};
  const auto read = wire::read_json(text, to);
  const auto is_whole = read.is == verdict::good
                        && text.find_first_not_of(json_word_blanks, read.at)
                             == std::string_view::npos;
  if (is_whole && to.has_array)
    return std::move(to.found);
  if (is_whole || read.is == verdict::stopped)
    return std::string{"the file is JSON, but not one array of strings. Keep "
                       "only the keywords, or put each on a line of its own"};
  return "line " + std::to_string(1 + line_breaks_in(text.substr(0, read.at)))
         + " is not valid JSON. Repair it, or put each keyword on a line of "
           "its own";
}

} // namespace jindou::moderation
