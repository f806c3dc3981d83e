#include "messages/moderation/word_beginnings.hpp"

#include "messages/moderation/word_lines.hpp"
#include "messages/search/search_text.hpp"

#include <algorithm>
#include <map>
#include <utility>

namespace jindou::moderation {

namespace {

/// Leaves out a comment, and the empty cells and the quotes that a spreadsheet
/// adds.
std::string_view keyword_in_line(std::string_view line) {
  constexpr std::string_view padding = " \t,;";
  line.remove_prefix(std::min(line.find_first_not_of(padding), line.size()));
  line = line.substr(0, line.find_last_not_of(padding) + 1);
  if (line.size() >= 2 && line.starts_with('"') && line.ends_with('"'))
    line = line.substr(1, line.size() - 2);
  return is_word_comment(line) ? std::string_view{} : line;
}

/// Returns why `line` is probably not what its author meant, or "".
std::string_view problem_of_word_line(std::string_view line) {
  if (const auto why = encoding_problem(line); !why.empty())
    return why;
  const auto keyword = keyword_in_line(line);
  if (keyword.size() > keyword_bytes_max)
    return "has more than 256 bytes. Put each keyword on a line of its own";
  // Several columns would become one keyword, which matches nothing.
  const auto plain = search::normalized(keyword);
  if (keyword.find('\t') != std::string_view::npos
      || plain.find_first_of(",;") != std::string::npos
      || plain.find("\u3001") != std::string::npos)
    return "has a comma, a semicolon or a tab. Put each keyword on a line of "
           "its own, without further columns";
  return {};
}

bool has_list_syntax(std::string_view line, std::string_view keyword) {
  word_entries other;
  read_word_line(line, 1, other);
  return other.all.size() != 1
         || search::terms_of(other.all.front().text)
              != search::terms_of(keyword);
}

template <class T>
void sort_distinct(std::vector<T>& all) {
  std::ranges::sort(all);
  all.erase(std::ranges::unique(all).begin(), all.end());
}

} // namespace

result<word_entries, std::string> read_plain_lines(std::string_view text) {
  word_entries res;
  for (std::uint32_t number = 1; !text.empty(); ++number) {
    const auto line = take_word_line(text);
    if (const auto why = problem_of_word_line(line); !why.empty())
      return "line " + std::to_string(number) + " " + std::string{why};
    const auto keyword = keyword_in_line(line);
    if (search::terms_of(keyword).empty())
      continue;
    if (has_list_syntax(line, keyword))
      res.warn(number, "seems to have JSON, YAML, a bar, a quote, a * or a "
                       "note, which count as a part of the keyword. Remove "
                       "them, or set moderation.whole-words-on");
    res.all.push_back({std::string{keyword}, number});
  }
  return res;
}

word_beginnings::word_beginnings(std::span<const word_entry> entries) {
  std::map<std::vector<std::string>, std::uint32_t> lines;
  std::vector<std::string> all;
  for (const auto& x : entries) {
    auto terms = search::terms_of(x.text);
    sort_distinct(terms);
    all.insert(all.end(), terms.begin(), terms.end());
    lines.emplace(std::move(terms), x.line);
  }
  sort_distinct(all);
  std::vector<keyword> numbered;
  std::vector<std::size_t> uses(all.size());
  for (const auto& [terms, line] : lines) {
    numbered.push_back({{}, line});
    for (const auto& term : terms) {
      const auto at = std::ranges::lower_bound(all, term) - all.begin();
      numbered.back().terms.push_back(static_cast<std::uint32_t>(at));
      ++uses[static_cast<std::size_t>(at)];
    }
  }
  by_term_.resize(all.size());
  for (auto& one : numbered) {
    const auto rarest
      = std::ranges::min(one.terms, {}, [&uses](auto x) { return uses[x]; });
    by_term_[rarest].push_back(std::move(one));
  }
  finder_ = term_finder{all};
  size_ = lines.size();
}

std::uint32_t word_beginnings::line_for(std::string_view text) const {
  const auto found = finder_.find_all(search::normalized(text));
  const auto is_found = [&found](auto x) { return found.contains(x); };
  std::uint32_t res = 0;
  for (const auto term : found)
    for (const auto& x : by_term_[term])
      if ((res == 0 || x.line < res) && std::ranges::all_of(x.terms, is_found))
        res = x.line;
  return res;
}

} // namespace jindou::moderation
