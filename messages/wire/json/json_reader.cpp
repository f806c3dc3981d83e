#include "messages/wire/json/json_reader.hpp"

#include "messages/wire/json/json_text.hpp"

#include <array>
#include <bitset>
#include <cstdint>
#include <optional>
#include <string>

namespace jindou::wire {

namespace {

using verdict = json_extent::verdict;

constexpr std::string_view replacement = "\xef\xbf\xbd";

std::uint8_t code_of(char c) {
  return static_cast<std::uint8_t>(c);
}

/// True for each byte that can be copied from a JSON string without decoding:
/// ASCII except control characters, the quote and the backslash.
constexpr auto plain = [] {
  std::array<bool, 256> res{};
  for (std::size_t c = 0x20; c < 0x80; ++c)
    res[c] = c != '"' && c != '\\';
  return res;
}();

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

/// Parses the four hex digits at the start of `text`. Returns nothing if there
/// are not four.
std::optional<unsigned> hex4(std::string_view text) {
  if (text.size() < 4)
    return std::nullopt;
  unsigned res = 0;
  for (auto c : text.substr(0, 4)) {
    auto low = static_cast<char>(c | 0x20);
    auto hex = low >= 'a' && low <= 'f';
    if (!is_digit(c) && !hex)
      return std::nullopt;
    res = res * 16 + static_cast<unsigned>(hex ? low - 'a' + 10 : c - '0');
  }
  return res;
}

class parser {
public:
  parser(std::string_view text, json_listener& to) : text_(text), to_(to) {
    // nop
  }

  json_extent run() {
    blanks();
    auto good = value();
    while (good && depth_ > 0)
      good = next();
    return {good ? verdict::good : wrong_, at_};
  }

private:
  char here() const {
    return at_ < text_.size() ? text_[at_] : '\0';
  }

  bool take(char c) {
    if (here() != c)
      return false;
    ++at_;
    return true;
  }

  void blanks() {
    while (here() == ' ' || here() == '\n' || here() == '\r' || here() == '\t')
      ++at_;
  }

  bool fail(verdict why) {
    wrong_ = why;
    return false;
  }

  bool continue_if(bool more) {
    return more || fail(verdict::stopped);
  }

  /// Parses the next element of the innermost object or array, or its closing
  /// bracket.
  bool next() {
    blanks();
    auto object = objects_[depth_ - 1];
    if (take(object ? '}' : ']')) {
      --depth_;
      fresh_ = false;
      return continue_if(to_.end());
    }
    if (!fresh_ && !take(','))
      return false;
    fresh_ = false;
    blanks();
    return (!object || name()) && value();
  }

  bool name() {
    if (!take('"'))
      return false;
    auto found = rest_of_text();
    if (!found || !continue_if(to_.name(*found)))
      return false;
    blanks();
    if (!take(':'))
      return false;
    blanks();
    return true;
  }

  bool value() {
    switch (here()) {
    case '"': {
      ++at_;
      auto found = rest_of_text();
      return found && continue_if(to_.text(*found));
    }
    case '{':
      return open(true) && continue_if(to_.begin_object());
    case '[':
      return open(false) && continue_if(to_.begin_array());
    case 't':
      return word("true") && continue_if(to_.truth(true));
    case 'f':
      return word("false") && continue_if(to_.truth(false));
    case 'n':
      return word("null") && continue_if(to_.null());
    default:
      return number();
    }
  }

  bool open(bool object) {
    if (depth_ == json_depth_max)
      return fail(verdict::too_deep);
    ++at_;
    objects_[depth_++] = object;
    fresh_ = true;
    return true;
  }

  bool word(std::string_view x) {
    auto found = text_.substr(at_, x.size());
    // Also advance over a truncated word, so that the error is reported at the
    // end of the input.
    if (x.starts_with(found))
      at_ += found.size();
    return found == x;
  }

  bool digits() {
    auto begin = at_;
    while (is_digit(here()))
      ++at_;
    return at_ > begin;
  }

  bool number() {
    auto begin = at_;
    take('-');
    if (!take('0') && !digits())
      return false;
    if (take('.') && !digits())
      return false;
    if (take('e') || take('E')) {
      if (!take('+'))
        take('-');
      if (!digits())
        return false;
    }
    return continue_if(to_.number(text_.substr(begin, at_ - begin)));
  }

  /// Parses a string whose opening quote has been consumed. A string of plain
  /// ASCII without escapes is not copied.
  std::optional<std::string_view> rest_of_text() {
    auto begin = at_;
    skip_plain();
    if (take('"'))
      return text_.substr(begin, at_ - 1 - begin);
    copy_.assign(text_.substr(begin, at_ - begin));
    while (!take('"')) {
      if (here() == '\\' ? !escape() : !character())
        return std::nullopt;
      begin = at_;
      skip_plain();
      copy_ += text_.substr(begin, at_ - begin);
    }
    return copy_;
  }

  void skip_plain() {
    while (at_ < text_.size() && plain[code_of(text_[at_])])
      ++at_;
  }

  bool character() {
    // A control character is invalid. The end of the input reads as 0, so it
    // fails here too.
    if (code_of(here()) < 0x20)
      return false;
    auto size = utf8_size(text_.substr(at_));
    copy_ += size == 0 ? replacement : text_.substr(at_, size);
    at_ += size == 0 ? 1 : size;
    return true;
  }

  bool escape() {
    constexpr std::string_view names = "\"\\/bfnrt";
    constexpr std::string_view meant = "\"\\/\b\f\n\r\t";
    ++at_;
    if (take('u'))
      return code();
    auto which = at_ < text_.size() ? names.find(here()) : names.npos;
    if (which == names.npos)
      return false;
    copy_ += meant[which];
    ++at_;
    return true;
  }

  /// Parses the hex digits after `\u`. For a surrogate pair, it also parses the
  /// second escape.
  bool code() {
    auto first = hex4(text_.substr(at_));
    if (!first)
      return false;
    at_ += 4;
    if (*first < 0xd800 || *first > 0xdfff) {
      append_utf8(copy_, *first);
      return true;
    }
    auto rest = text_.substr(at_);
    auto second = rest.starts_with("\\u") ? hex4(rest.substr(2)) : std::nullopt;
    if (*first > 0xdbff || !second || *second < 0xdc00 || *second > 0xdfff) {
      copy_ += replacement;
      return true;
    }
    at_ += 6;
    append_utf8(copy_, 0x10000 + ((*first - 0xd800) << 10) + *second - 0xdc00);
    return true;
  }

  std::string_view text_;
  json_listener& to_;
  std::size_t at_ = 0;
  std::size_t depth_ = 0;
  // For each nesting level, true for an object and false for an array.
  std::bitset<json_depth_max> objects_;
  // True if the innermost object or array has no element yet.
  bool fresh_ = false;
  verdict wrong_ = verdict::malformed;
  // The decoded content of the current string, if it needed decoding.
  std::string copy_;
};

} // namespace

void append_utf8(std::string& to, unsigned code) {
  auto put = [&to](unsigned x) { to += static_cast<char>(x); };
  auto tail = [&](unsigned shift) { put(0x80 | ((code >> shift) & 0x3f)); };
  if (code < 0x80)
    return put(code);
  if (code < 0x800) {
    put(0xc0 | code >> 6);
  } else if (code < 0x10000) {
    put(0xe0 | code >> 12);
    tail(6);
  } else {
    put(0xf0 | code >> 18);
    tail(12);
    tail(6);
  }
  tail(0);
}

json_extent read_json(std::string_view text, json_listener& to) {
  return parser{text, to}.run();
}

bool is_one_json_value(std::string_view text, json_listener& to) {
  const auto read = read_json(text, to);
  return read.is == verdict::good
         && text.find_first_not_of(json_blanks, read.at) > text.size();
}

} // namespace jindou::wire
