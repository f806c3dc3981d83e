#include "actors/basics/moderation/shown_markdown.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace jindou::moderation {

namespace {

using named_entity = std::pair<std::string_view, std::string_view>;

/// The entities of HTML that are invisible or look like Latin letters, and the
/// signs that keywords have.
constexpr named_entity named_entities[]{
  {"shy", ""},
  {"zwj", ""},
  {"zwnj", ""},
  {"lrm", ""},
  {"rlm", ""},
  {"af", ""},
  {"it", ""},
  {"ic", ""},
  {"NoBreak", ""},
  {"ZeroWidthSpace", ""},
  {"ApplyFunction", ""},
  {"InvisibleTimes", ""},
  {"InvisibleComma", ""},
  {"NegativeVeryThinSpace", ""},
  {"NegativeThinSpace", ""},
  {"NegativeMediumSpace", ""},
  {"NegativeThickSpace", ""},
  {"fflig", "ff"},
  {"filig", "fi"},
  {"fllig", "fl"},
  {"szlig", "ss"},
  {"dd", "d"},
  {"ee", "e"},
  {"ii", "i"},
  {"imath", "i"},
  {"ell", "l"},
  {"amp", "&"},
  {"dollar", "$"},
  {"commat", "@"},
  {"excl", "!"},
};

/// What follows the letter in a name such as `auml` or `Aopf`, and its accent.
constexpr named_entity letter_entities[]{
  {"scr", ""},         {"opf", ""},         {"fr", ""},
  {"grave", "\u0300"}, {"acute", "\u0301"}, {"circ", "\u0302"},
  {"tilde", "\u0303"}, {"uml", "\u0308"},   {"ring", "\u030a"},
  {"caron", "\u030c"}, {"cedil", "\u0327"},
};

/// The longest name of an entity has 31 letters.
constexpr std::size_t entity_bytes_max = 33;

bool is_ascii_alnum(char c) {
  return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z')
         || (c >= 'A' && c <= 'Z');
}

bool is_ascii_sign(char c) {
  return c > ' ' && c <= '~' && !is_ascii_alnum(c);
}

std::string numeric_entity(std::string_view digits) {
  const auto is_hex = digits.starts_with('x') || digits.starts_with('X');
  digits.remove_prefix(is_hex ? 1 : 0);
  const auto code
    = leading_number<unsigned>(digits, is_hex ? 16 : 10).value_or(0);
  if (code == 0 || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff))
    return " ";
  std::string res;
  wire::append_utf8(res, code);
  return res;
}

/// Any other entity becomes a space. Shape: `name` is not empty.
std::string text_of_entity(std::string_view name) {
  if (name.starts_with('#'))
    return numeric_entity(name.substr(1));
  for (const auto& [known, text] : named_entities)
    if (name == known)
      return std::string{text};
  for (const auto& [suffix, accent] : letter_entities)
    if (name.substr(1) == suffix)
      return name.front() + std::string{accent};
  return " ";
}

/// Returns for each `(` and `[` the distance to its partner, or 0.
std::vector<std::size_t> bracket_spans(std::string_view text) {
  std::vector<std::size_t> res(text.size());
  std::vector<std::size_t> round;
  std::vector<std::size_t> square;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto c = text[i];
    auto& open = c == '(' || c == ')' ? round : square;
    if (c == '\\') {
      ++i;
    } else if (c == '(' || c == '[') {
      open.push_back(i);
    } else if ((c == ')' || c == ']') && !open.empty()) {
      res[open.back()] = i - open.back();
      open.pop_back();
    }
  }
  return res;
}

/// Each `skip_` function handles the markup at `at_`, and returns its size. It
/// returns 0 if the character stands for itself.
class markdown_stripper {
public:
  explicit markdown_stripper(std::string_view text) : text_(text) {
    if (text.find(']') != std::string_view::npos)
      spans_ = bracket_spans(text);
  }

  std::string run() && {
    while (at_ < text_.size()) {
      const auto size = skip_markup();
      if (size == 0)
        shown_ += text_[at_];
      at_ += std::max(size, std::size_t{1});
    }
    return std::move(shown_);
  }

private:
  char ahead(std::size_t n) const {
    return at_ + n < text_.size() ? text_[at_ + n] : ' ';
  }

  std::size_t run_size() const {
    return std::min(text_.find_first_not_of(text_[at_], at_), text_.size())
           - at_;
  }

  std::size_t skip_markup() {
    switch (text_[at_]) {
    case '\\':
      if (!is_ascii_sign(ahead(1)))
        return 0;
      shown_ += ahead(1);
      return 2;
    case '&':
      return skip_entity();
    case '*':
    case '~':
    case '_':
    case '`':
      return skip_run();
    case '!':
      return ahead(1) == '[' ? 1 : 0;
    case '[':
      return spans_.empty() || spans_[at_] == 0 ? 0 : 1;
    case ']':
      return ahead(1) == '(' || ahead(1) == '[' ? skip_target() : 1;
    default:
      return 0;
    }
  }

  std::size_t skip_target() const {
    const auto span = spans_[at_ + 1];
    return span == 0 ? 1 : span + 2;
  }

  std::size_t skip_entity() {
    const auto rest = text_.substr(at_ + 1, entity_bytes_max);
    const auto name = rest.substr(0, rest.find(';'));
    if (name.empty() || name.size() == rest.size()
        || !std::ranges::all_of(name.substr(name.starts_with('#') ? 1 : 0),
                                is_ascii_alnum))
      return 0;
    shown_ += text_of_entity(name);
    return name.size() + 2;
  }

  /// A mark needs a partner. So a backtick that is typed as an apostrophe
  /// stays, and so do the underscores within a name.
  std::size_t skip_run() {
    const auto mark = text_[at_];
    const auto size = run_size();
    const auto is_alone = text_.find(mark, at_ + size) == std::string_view::npos
                          && text_.find(mark) == at_;
    const auto is_in_name = mark == '_' && at_ != 0
                            && is_ascii_alnum(text_[at_ - 1])
                            && is_ascii_alnum(ahead(size));
    if (is_alone || is_in_name) {
      shown_.append(size, mark);
      return size;
    }
    if (mark != '`')
      return size;
    // A code span loses one space at each end.
    in_code_ = !in_code_;
    if (in_code_)
      is_padded_ = ahead(size) == ' ';
    else if (is_padded_ && shown_.ends_with(' '))
      shown_.pop_back();
    return size + (in_code_ && is_padded_ ? 1 : 0);
  }

  std::string_view text_;
  /// It is empty if the text has no link.
  std::vector<std::size_t> spans_;
  std::string shown_;
  std::size_t at_ = 0;
  bool in_code_ = false;
  bool is_padded_ = false;
};

} // namespace

std::string shown_markdown(std::string_view text) {
  return markdown_stripper{text}.run();
}

} // namespace jindou::moderation
