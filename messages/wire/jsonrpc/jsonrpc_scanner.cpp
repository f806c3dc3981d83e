#include "messages/wire/jsonrpc/jsonrpc.hpp"

#include <algorithm>

namespace jindou::wire::jsonrpc {

namespace {

constexpr std::string_view white_space = " \t\r\n";

/// The library would call `memchr` for each character.
constexpr bool is_among(char c, std::string_view all) {
  return std::ranges::count(all, c) != 0;
}

/// Returns the first place from `at` on that can end a string or an escape.
std::size_t after_plain_text(std::string_view text, std::size_t at) {
  while (at < text.size() && text[at] != '"' && text[at] != '\\')
    ++at;
  return at;
}

} // namespace

std::optional<bool> speaks_json(byte_span first) {
  auto text = as_text(first);
  auto at = text.find_first_not_of(white_space);
  if (at == std::string_view::npos)
    return std::nullopt;
  return text[at] == '{';
}

void scanner::reset() {
  *this = scanner{};
}

/// Looks at one character inside of the object. False: no object has it there.
bool scanner::step(char c) {
  if (in_string_) {
    if (escaped_)
      escaped_ = false;
    else if (c == '\\')
      escaped_ = true;
    else if (c == '"')
      in_string_ = false;
    return true;
  }
  if (is_among(c, white_space))
    return true;
  if (!may_come(c))
    return false;
  next_ = next::anything;
  if (c == '"') {
    in_string_ = true;
    string_ = seen_;
    next_ = next::behind_a_string;
  } else if (c == '{') {
    ++braces_;
    next_ = next::name_or_end;
  } else if (c == '}') {
    --braces_;
  }
  return true;
}

bool scanner::may_come(char c) const {
  constexpr std::string_view name_or_end = "\"}";
  constexpr std::string_view behind_a_string = ":,}]";
  switch (next_) {
  case next::name_or_end:
    return is_among(c, name_or_end);
  case next::behind_a_string:
    return is_among(c, behind_a_string);
  case next::anything:
    break;
  }
  return true;
}

/// Drops everything up to what may be the next object.
bad_input scanner::drop_to_next(std::string_view text, std::size_t from) {
  reset();
  return {errc::malformed, std::min(text.find('{', from), text.size())};
}

std::variant<object, need_more, bad_input> scanner::cut(byte_span input) {
  auto text = as_text(input);
  if (braces_ == 0) {
    begin_ = text.find_first_not_of(white_space, seen_);
    if (begin_ == std::string_view::npos) {
      seen_ = text.size();
    } else if (text[begin_] != '{') {
      return drop_to_next(text, begin_);
    } else {
      braces_ = 1;
      next_ = next::name_or_end;
      seen_ = begin_ + 1;
    }
  }
  while (braces_ > 0 && seen_ < text.size() && seen_ < text_bytes_max) {
    if (!step(text[seen_])) // a string without an end has the next object in it
      return drop_to_next(text,
                          next_ == next::behind_a_string ? string_ : seen_);
    ++seen_;
    if (in_string_ && !escaped_)
      seen_ = after_plain_text(text.substr(0, text_bytes_max), seen_);
    if (braces_ == 0) {
      object o{text.substr(begin_, seen_ - begin_), seen_};
      reset();
      return o;
    }
  }
  if (seen_ >= text_bytes_max)
    return bad_input{errc::too_large, seen_};
  return need_more{};
}

} // namespace jindou::wire::jsonrpc
