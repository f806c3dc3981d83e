#include "messages/moderation/word_list.hpp"

#include "messages/basics/text_encoding.hpp"
#include "messages/search/search_text.hpp"
#include "messages/wire/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::moderation {

namespace {

/// Removes the first line from `text`. It ends with LF, CR LF or CR.
std::string_view take_word_line(std::string_view& text) {
  const auto res = text.substr(0, text.find_first_of("\r\n"));
  text.remove_prefix(res.size());
  text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min(text.size(), 1UL));
  return res;
}

/// Leaves out a comment, and the empty cells and the quotes that a spreadsheet
/// adds.
std::string_view keyword_in_line(std::string_view line) {
  constexpr std::string_view padding = " \t,;";
  line.remove_prefix(std::min(line.find_first_not_of(padding), line.size()));
  line = line.substr(0, line.find_last_not_of(padding) + 1);
  if (line.size() >= 2 && line.starts_with('"') && line.ends_with('"'))
    line = line.substr(1, line.size() - 2);
  const auto is_comment = line == "#" || line.starts_with("# ")
                          || line.starts_with("#\t") || line.starts_with("##");
  return is_comment ? std::string_view{} : line;
}

/// Returns why `line` is probably not what its author meant, or "".
std::string_view problem_of_word_line(std::string_view line) {
  if (line.find('\0') != std::string_view::npos)
    return "has a NUL. The file is probably UTF-16 without a byte order mark, "
           "or no text file. Save it as UTF-8";
  if (!wire::is_valid_utf8(line))
    return "is not UTF-8. Save the file as UTF-8";
  const auto keyword = keyword_in_line(line);
  if (keyword.size() > word_list::keyword_bytes_max)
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

template <class T>
void sort_distinct(std::vector<T>& all) {
  std::ranges::sort(all);
  all.erase(std::ranges::unique(all).begin(), all.end());
}

} // namespace

result<word_list, std::string> word_list::parse(std::string_view content) {
  if (content.size() > file_bytes_max)
    return std::string{"the file has more than 2 MiB"};
  const auto text = as_utf8(content);
  std::vector<terms> keywords;
  terms all;
  std::size_t number = 1;
  for (std::string_view rest = text; !rest.empty(); ++number) {
    const auto line = take_word_line(rest);
    if (const auto why = problem_of_word_line(line); !why.empty())
      return "line " + std::to_string(number) + " " + std::string{why};
    auto keyword = search::terms_of(keyword_in_line(line));
    if (keyword.empty())
      continue;
    if (keywords.size() == keywords_max)
      return std::string{"the file has more than 10000 keywords"};
    sort_distinct(keyword);
    all.insert(all.end(), keyword.begin(), keyword.end());
    keywords.push_back(std::move(keyword));
  }
  sort_distinct(keywords);
  sort_distinct(all);
  return word_list{keywords, all};
}

word_list::word_list(const std::vector<terms>& keywords, const terms& all)
    : finder_(all), by_term_(all.size()), size_(keywords.size()) {
  std::vector<term_numbers> numbered;
  std::vector<std::size_t> uses(all.size());
  for (const auto& keyword : keywords) {
    auto& numbers = numbered.emplace_back();
    for (const auto& term : keyword) {
      const auto at = std::ranges::lower_bound(all, term) - all.begin();
      numbers.push_back(static_cast<std::uint32_t>(at));
      ++uses[numbers.back()];
    }
  }
  for (auto& numbers : numbered) {
    const auto rarest
      = std::ranges::min(numbers, {}, [&uses](auto x) { return uses[x]; });
    by_term_[rarest].push_back(std::move(numbers));
  }
}

bool word_list::matches(std::string_view text) const {
  const auto found = finder_.find_all(search::normalized(text));
  const auto is_complete = [&found](const term_numbers& keyword) {
    return std::ranges::all_of(keyword,
                               [&found](auto x) { return found.contains(x); });
  };
  return std::ranges::any_of(found, [&](auto term) {
    return std::ranges::any_of(by_term_[term], is_complete);
  });
}

} // namespace jindou::moderation
