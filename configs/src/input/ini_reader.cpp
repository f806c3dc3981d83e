#include "configs/src/input/ini_reader.hpp"

#include "messages/system/files.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <utility>

namespace jindou::configs {

namespace {

using verdict = result<void, config_error>;

/// CR LF and CR become LF.
void unify_ends(std::string& text) {
  auto to = text.begin();
  for (auto i = text.begin(); i != text.end(); ++i) {
    if (*i == '\r' && i + 1 != text.end() && i[1] == '\n')
      ++i;
    *to++ = *i == '\r' ? '\n' : *i;
  }
  text.erase(to, text.end());
}

std::string fault_of(std::string_view line) {
  if (line.size() > ini_line_bytes_max)
    return "the line is longer than " + std::to_string(ini_line_bytes_max)
           + " bytes";
  for (auto c : line) {
    if (c == '\0')
      return "the line contains zero bytes. Save the file as UTF-8";
    if ((static_cast<unsigned char>(c) < 0x20 && c != '\t') || c == 0x7f)
      return "the line contains a control character";
  }
  return {};
}

/// Blanks of keyboards and of texts copied from web pages: plain ones, those
/// that do not break, and those as wide as a Chinese letter.
constexpr std::array<std::string_view, 4> blanks{" ", "\t", "\u00a0", "\u3000"};

struct quotes {
  std::string_view open;
  std::string_view close;
};

/// The last ones are what text processors make of the first.
constexpr std::array<quotes, 4> quote_pairs{
  {{"\"", "\""}, {"'", "'"}, {"\u201c", "\u201d"}, {"\u2018", "\u2019"}}};

bool is_of_key(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '-'
         || c == '_' || c == '.';
}

std::string_view trimmed(std::string_view text) {
  for (auto more = true; more;) {
    more = false;
    for (auto blank : blanks) {
      auto ends = text.ends_with(blank);
      text.remove_suffix(ends ? blank.size() : 0);
      more = more || ends;
    }
  }
  return text;
}

std::string joined(const std::string& prefix, std::string_view name) {
  return prefix.empty() ? std::string{name} : prefix + "." + std::string{name};
}

/// Walks over a text of plain lines, entry by entry.
class reader {
public:
  explicit reader(std::string_view text) : left_(text), prefixes_{{}} {
    // nop
  }

  verdict run() {
    verdict good;
    while (good && skip_to_entry())
      good = read_entry();
    if (good && prefixes_.size() > 1)
      return stopped("the file ends before a '}'");
    return good;
  }

  std::vector<ini_entry> entries;

private:
  verdict read_entry() {
    if (take("}")) {
      if (prefixes_.size() == 1)
        return stopped("there is a '}' without a '{'");
      prefixes_.pop_back();
      return {};
    }
    if (prefixes_.size() == 1 && take("["))
      return read_section();
    return read_pair();
  }

  verdict read_section() {
    auto end = left_.find_first_of("]\n");
    if (end == left_.npos || left_[end] == '\n')
      return stopped("a ']' is missing after the section name");
    skip_blanks();
    auto name = trimmed(left_.substr(0, left_.find(']')));
    std::string key{name == "global" ? std::string_view{} : name};
    entries.push_back({key, line_, true, {}});
    prefixes_.back() = std::move(key);
    left_.remove_prefix(left_.find(']') + 1);
    return at_end_of_entry();
  }

  verdict read_pair() {
    auto size = static_cast<std::size_t>(
      std::ranges::find_if_not(left_, is_of_key) - left_.begin());
    auto key = joined(prefixes_.back(), left_.substr(0, size));
    left_.remove_prefix(size);
    skip_blanks();
    auto parted = take("=") || take(":");
    skip_blanks();
    if (size > 0 && take("{"))
      return open(std::move(key));
    if (size == 0 || !parted)
      return stopped("syntax error: expected key = value");
    ini_entry x{std::move(key), line_, false, {}};
    auto good = read_value(x.value);
    entries.push_back(std::move(x));
    return good;
  }

  verdict open(std::string key) {
    if (prefixes_.size() > ini_depth_max)
      return stopped("the braces are nested too deeply");
    entries.push_back({key, line_, true, {}});
    prefixes_.push_back(std::move(key));
    return {};
  }

  verdict read_value(ini_value& to) {
    for (auto& x : quote_pairs)
      if (take(x.open))
        return read_quoted(x, to);
    auto nested = prefixes_.size() > 1;
    auto size
      = std::min(left_.find_first_of(nested ? "\n;#,}" : "\n;#"), left_.size());
    auto whole = left_.substr(0, size);
    auto word = trimmed(whole);
    left_.remove_prefix(size);
    to.text = word;
    to.cut = word.size() == whole.size() && at_comment();
    return {};
  }

  verdict read_quoted(const quotes& marks, ini_value& to) {
    to.quoted = true;
    while (!take(marks.close)) {
      if (left_.empty() || left_.front() == '\n')
        return stopped("the closing quote of a string is missing");
      if (marks.open == "\"" && take("\\")) {
        if (auto good = read_escape(to.text); !good)
          return good;
        continue;
      }
      to.text += left_.front();
      left_.remove_prefix(1);
    }
    return at_end_of_entry();
  }

  verdict read_escape(std::string& to) {
    constexpr std::string_view letters = "nrt\"\\";
    constexpr std::string_view meant = "\n\r\t\"\\";
    auto i = left_.empty() ? letters.npos : letters.find(left_.front());
    if (i == letters.npos)
      return stopped("a backslash in a string must be written as \\\\");
    to += meant[i];
    left_.remove_prefix(1);
    return {};
  }

  /// Nothing but a comment may follow on the line; in brackets another entry.
  verdict at_end_of_entry() {
    skip_blanks();
    auto nested = prefixes_.size() > 1;
    if (left_.empty() || left_.front() == '\n' || at_comment()
        || (nested && (left_.front() == ',' || left_.front() == '}')))
      return {};
    return stopped("syntax error: unexpected text at the end of the line. "
                   "Write key = value. Inside a string, write a quote as \\\"");
  }

  /// Returns whether there is one.
  bool skip_to_entry() {
    for (;;) {
      skip_blanks();
      if (at_comment())
        left_.remove_prefix(std::min(left_.find('\n'), left_.size()));
      else if (take("\n"))
        ++line_;
      else if (prefixes_.size() == 1 || !take(","))
        return !left_.empty();
    }
  }

  void skip_blanks() {
    while (std::ranges::any_of(blanks, [this](auto x) { return take(x); })) {
      // more
    }
  }

  bool at_comment() const {
    return left_.starts_with(';') || left_.starts_with('#');
  }

  bool take(std::string_view what) {
    if (!left_.starts_with(what))
      return false;
    left_.remove_prefix(what.size());
    return true;
  }

  config_error stopped(std::string text) const {
    return {.line = line_, .text = std::move(text)};
  }

  std::string_view left_;
  int line_ = 1;
  /// What the keys stand in: the section, and the brackets in it.
  std::vector<std::string> prefixes_;
};

} // namespace

result<std::string, config_error> plain_lines(std::string_view text) {
  if (text.size() > ini_bytes_max)
    return config_error{.text = "the file is longer than "
                                + std::to_string(ini_bytes_max) + " bytes"};
  auto out = decoded_text(text);
  unify_ends(out);
  if (out.ends_with('\x1a')) // Ctrl-Z, the end of a file in DOS
    out.pop_back();
  std::string_view left{out};
  for (int number = 1; !left.empty(); ++number) {
    auto line = left.substr(0, left.find('\n'));
    if (auto why = fault_of(line); !why.empty())
      return config_error{.line = number, .text = std::move(why)};
    left.remove_prefix(std::min(line.size() + 1, left.size()));
  }
  return out;
}

result<std::vector<ini_entry>, config_error>
read_ini_text(std::string_view text) {
  auto plain = plain_lines(text);
  if (!plain)
    return plain.error();
  reader all{*plain};
  if (auto good = all.run(); !good)
    return good.error();
  return std::move(all.entries);
}

} // namespace jindou::configs
