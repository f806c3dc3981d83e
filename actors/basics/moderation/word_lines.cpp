#include "actors/basics/moderation/word_lines.hpp"

#include "actors/basics/moderation/json_words.hpp"
#include "actors/basics/moderation/word_forms.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace jindou::moderation {

namespace {

using word_marks = std::span<const std::string_view>;

constexpr std::string_view word_blanks[]{" ", "\u00a0", "\u3000", "\ufeff"};

constexpr std::string_view word_separators[]{
  ",", ";", "|", "\t", "\uff0c", "\uff1b", "\uff5c", "\u3001"};

constexpr std::string_view word_bullets[]{"- ", "* ", "+ ", "\u2022 "};

/// Brackets, and what else begins a note or belongs to a regular expression.
constexpr std::string_view note_marks[]{
  "(", "[",   "{",        "\\",       "\uff08", "\u3010", ": ",
  "=", " - ", " \u2013 ", " \u2014 ", "\uff1a", " -- ",   ".*"};

constexpr std::pair<std::string_view, std::string_view> word_quotes[]{
  {"\"", "\""},         {"'", "'"},           {"`", "`"},
  {"\u201c", "\u201d"}, {"\u2018", "\u2019"}, {"\u201e", "\u201c"},
  {"\u00ab", "\u00bb"}, {"\u300c", "\u300d"}};

/// Removes the first line from `text`. It ends with LF, CR LF or CR.
std::string_view take_word_line(std::string_view& text) {
  const auto res = text.substr(0, text.find_first_of("\r\n"));
  text.remove_prefix(res.size());
  text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min(text.size(), 1UL));
  return res;
}

/// True for a line that begins like a comment. `#tag` is a keyword.
bool is_word_comment(std::string_view line) {
  return line == "#" || line.starts_with("# ") || line.starts_with("#\t")
         || line.starts_with("##");
}

/// Returns why `line` is no text in UTF-8, or "".
std::string_view encoding_problem(std::string_view line) {
  if (line.find('\0') != std::string_view::npos)
    return "has a NUL. The file is probably UTF-16 without a byte order mark, "
           "or no text file. Save it as UTF-8";
  if (!wire::is_valid_utf8(line))
    return "is not UTF-8. Save the file as UTF-8";
  return {};
}

/// Removes one of `marks` from the beginning of `text`, if it has one.
bool skip_mark(std::string_view& text, word_marks marks) {
  for (const auto x : marks)
    if (text.starts_with(x)) {
      text.remove_prefix(x.size());
      return true;
    }
  return false;
}

bool begins_with_mark(std::string_view text, word_marks marks) {
  return skip_mark(text, marks);
}

std::string_view without_blanks(std::string_view text) {
  for (auto size = text.size() + 1; text.size() < size;) {
    size = text.size();
    skip_mark(text, word_blanks);
    for (const auto x : word_blanks)
      text.remove_suffix(text.ends_with(x) ? x.size() : 0);
  }
  return text;
}

bool is_number_cell(std::string_view text) {
  return text.find_first_not_of("0123456789.") == std::string_view::npos;
}

/// Removes indentation, and the bullet or the number of an item in a list.
std::string_view without_bullet(std::string_view line) {
  line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
  line = without_blanks(line);
  const auto digits = line.find_first_not_of("0123456789");
  if (digits != 0 && digits < line.size()
      && line.substr(digits).starts_with(". "))
    line.remove_prefix(digits + 2);
  else
    skip_mark(line, word_bullets);
  return line;
}

/// True if `text` begins with a comment that follows a keyword.
bool begins_end_comment(std::string_view text) {
  constexpr std::string_view marks[]{" #", "\t#", " //", "\t//"};
  return begins_with_mark(text, marks);
}

struct word_cell {
  std::string_view text;
  bool is_quoted = false;
};

/// Removes a quoted text from `rest`. Returns nothing if there is none.
std::optional<std::string_view> take_quoted(std::string_view& rest) {
  for (const auto& [open, close] : word_quotes) {
    if (!rest.starts_with(open))
      continue;
    const auto end = rest.find(close, open.size());
    if (end == std::string_view::npos)
      return std::nullopt;
    const auto res = rest.substr(open.size(), end - open.size());
    rest.remove_prefix(end + close.size());
    return res;
  }
  return std::nullopt;
}

/// Removes the text up to the next separator or comment from `rest`.
std::string_view take_bare(std::string_view& rest) {
  std::size_t size = 0;
  while (size < rest.size() && !begins_end_comment(rest.substr(size))
         && !begins_with_mark(rest.substr(size), word_separators))
    ++size;
  const auto res = without_blanks(rest.substr(0, size));
  rest.remove_prefix(size);
  if (begins_end_comment(rest) || !skip_mark(rest, word_separators))
    rest = {};
  return res;
}

bool has_stray_quote(std::string_view text) {
  return text.find('"') != std::string_view::npos
         || std::ranges::any_of(word_quotes, [text](const auto& x) {
              return text.starts_with(x.first);
            });
}

/// Returns the cells that are not empty, or why the line is unclear.
result<std::vector<word_cell>, std::string_view>
cells_of_line(std::string_view rest) {
  std::vector<word_cell> res;
  while (!(rest = without_blanks(rest)).empty() && !is_word_comment(rest)) {
    const auto quoted = take_quoted(rest);
    const auto bare = take_bare(rest);
    if (quoted && !bare.empty())
      return std::string_view{"has text after a quote, and is skipped. Begin a "
                              "note with a space and #"};
    if (has_stray_quote(bare))
      return std::string_view{"has a stray quote, and is skipped. Put the "
                              "quotes around the whole keyword"};
    if (const auto text = without_blanks(quoted.value_or(bare)); !text.empty())
      res.push_back({text, quoted.has_value()});
  }
  return res;
}

/// Several stars belong to the keyword, as in a word that was censored.
word_entry entry_of_text(std::string_view text, std::uint32_t line) {
  word_entry res{.text = {}, .line = line};
  res.is_exception = text.starts_with('!');
  text = without_blanks(text.substr(res.is_exception ? 1 : 0));
  res.has_open_start = text.starts_with('*') && !text.starts_with("**");
  text.remove_prefix(res.has_open_start ? 1 : 0);
  res.has_open_end = text.ends_with('*') && !text.ends_with("**");
  text.remove_suffix(res.has_open_end ? 1 : 0);
  res.text = text;
  return res;
}

/// Returns why a cell is probably not what its author meant, or "".
std::string_view problem_of_cell(const word_cell& cell, const word_entry& x) {
  const auto has = [&](std::string_view mark) {
    return cell.text.find(mark) != std::string_view::npos;
  };
  if (cell.text.size() > keyword_bytes_max)
    return "has more than 256 bytes, and is skipped. Put each keyword on a "
           "line of its own";
  if (!cell.is_quoted && std::ranges::any_of(note_marks, has))
    return "seems to have a note, a YAML value or a regular expression, and is "
           "skipped. Begin a note with a space and #, or put the keyword in "
           "quotes";
  const auto words = word_forms_of(x.text).words;
  if (words.find_first_not_of(' ') == std::string::npos)
    return "has no letter, digit or emoji, and is skipped";
  if ((x.has_open_start || x.has_open_end) && x.text.size() == 1)
    return "has only one letter beside its *, and is skipped";
  return {};
}

void add_word_cell(const word_cell& cell, std::uint32_t line,
                   word_entries& to) {
  auto entry = entry_of_text(cell.text, line);
  if (const auto why = problem_of_cell(cell, entry); !why.empty())
    to.warn(line, why);
  else
    to.all.push_back(std::move(entry));
}

/// Further cells can be keywords, or notes such as a category. Only a number
/// after a word is clearly a note.
bool has_one_keyword(std::span<const word_cell> cells) {
  return cells.size() == 1
         || (!is_number_cell(cells.front().text)
             && std::ranges::all_of(cells.subspan(1), is_number_cell,
                                    &word_cell::text));
}

void add_word_cells(std::string_view line, std::uint32_t number,
                    bool is_only_line, word_entries& to) {
  if (const auto why = encoding_problem(line); !why.empty())
    return to.warn(number, why);
  if (looks_like_json(line))
    return to.warn(number, "is JSON, and is skipped. A file in JSON must have "
                           "no other lines, and no comments");
  const auto cells = cells_of_line(without_bullet(line));
  if (!cells)
    return to.warn(number, cells.error());
  if (cells->empty())
    return;
  if (has_one_keyword(*cells))
    return add_word_cell(cells->front(), number, to);
  if (!is_only_line)
    return to.warn(number, "has a comma, a semicolon, a bar or a tab between "
                           "words, and is skipped. Put each keyword on a line "
                           "of its own, without further columns");
  for (const auto& cell : *cells)
    add_word_cell(cell, number, to);
}

bool has_no_words(std::string_view line) {
  const auto text = without_bullet(line);
  return text.empty() || text == "---" || text.starts_with("//")
         || text.starts_with("```") || is_word_comment(text);
}

bool is_word_heading(std::string_view line) {
  const auto text = without_blanks(line);
  return text.ends_with(':') || text.ends_with("\uff1a");
}

bool is_web_page(std::string_view text) {
  text.remove_prefix(std::min(text.find_first_not_of(" \t\r\n"), text.size()));
  constexpr std::string_view marks[]{"<!doctype", "<html", "<?xml", "{\\rtf"};
  return begins_with_mark(lower_case(text.substr(0, 16)), marks);
}

result<word_entries, std::string> entries_of_json(std::string_view text) {
  TRY(found, read_json_words(text));
  word_entries res;
  for (const auto& x : found)
    if (const auto keyword = without_blanks(x.text); !keyword.empty())
      add_word_cell({keyword, true}, x.line, res);
  return res;
}

/// Adds the entry of one line to `to`, or a warning if the line is unclear.
void read_word_line(std::string_view line, std::uint32_t number,
                    word_entries& to) {
  if (is_word_heading(line) && !has_no_words(line))
    to.warn(number, "is a heading or a YAML key, and is skipped. The lines "
                    "below it are keywords too");
  else if (!has_no_words(line))
    add_word_cells(line, number, false, to);
}

} // namespace

result<word_entries, std::string> read_word_lines(std::string_view text) {
  if (is_web_page(text))
    return std::string{
      "the file is HTML, XML or RTF. Download or save it as plain text"};
  if (looks_like_json(text))
    return entries_of_json(text);
  std::vector<std::pair<std::string_view, std::uint32_t>> lines;
  for (std::uint32_t number = 1; !text.empty(); ++number)
    if (const auto line = take_word_line(text); !has_no_words(line))
      lines.emplace_back(line, number);
  word_entries res;
  if (lines.size() == 1) {
    add_word_cells(lines.front().first, lines.front().second, true, res);
    return res;
  }
  // The first key of a YAML file only names the list.
  const auto has_title = !lines.empty() && is_word_heading(lines.front().first);
  for (const auto& [line, number] : std::span{lines}.subspan(has_title ? 1 : 0))
    read_word_line(line, number, res);
  return res;
}

} // namespace jindou::moderation
