#include "configs/src/table/value.hpp"

#include "configs/src/parsers/scalar.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <type_traits>
#include <utility>

namespace jindou::configs {

namespace {

using verdict = result<void, config_error>;

struct time_unit {
  std::int64_t nanoseconds;
  const char* name;
};

constexpr std::array<time_unit, 6> time_units{{
  {3'600'000'000'000, "h"},
  {60'000'000'000, "min"},
  {1'000'000'000, "s"},
  {1'000'000, "ms"},
  {1'000, "us"},
  {1, "ns"},
}};

std::string render_time(std::int64_t nanoseconds) {
  if (nanoseconds == 0)
    return "0s";
  for (auto& unit : time_units)
    if (nanoseconds % unit.nanoseconds == 0)
      return std::to_string(nanoseconds / unit.nanoseconds) + unit.name;
  return ""; // not reached: every number is a multiple of 1 ns
}

std::string quote(const std::string& text) {
  std::string out = "\"";
  for (auto c : text) {
    if (c == '"' || c == '\\')
      out += '\\';
    out += c;
  }
  return out + "\"";
}

bool is_choice(const option& x) {
  return x.unit.find('|') != x.unit.npos;
}

bool among_choices(const option& x, const std::string& text) {
  auto all = "|" + std::string{x.unit} + "|";
  return text.find('|') == text.npos && all.find("|" + text + "|") != all.npos;
}

template <class T>
bool holds(const option& x) {
  option_values defaults;
  return std::holds_alternative<T*>(x.place(defaults));
}

constexpr auto hidden_mark = "<hidden>";

bool may_hold_secret(const option& x) {
  return is_secret(x) || x.unit == "URL";
}

bool was_hidden(const option& x, const std::string& text) {
  return may_hold_secret(x) && text.find(hidden_mark) != text.npos;
}

/// The parts of a URL. Any text can be split, because invalid URLs also hold
/// secrets.
struct url_parts {
  explicit url_parts(std::string_view text) {
    auto letters = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz");
    if (letters != text.npos && text.substr(letters).starts_with("://"))
      scheme = text.substr(0, letters + 3);
    text.remove_prefix(scheme.size());
    auto end = std::min(text.find_first_of("/?#"), text.size());
    auto at = text.rfind('@');
    has_user = at != text.npos;
    // Such an '@' may end a password that contains a slash.
    if (has_user && at > end) {
      host = hidden_mark;
      has_user = false;
      return;
    }
    host = text.substr(at + 1, end - (at + 1));
    path = text.substr(end, text.find_first_of("?#;", end) - end);
    rest = text.substr(end + path.size());
  }

  std::string scheme;
  bool has_user = false;
  std::string host;
  std::string path;
  std::string rest;
};

/// True for a long part of a path that is not made of lower-case words.
bool looks_like_token(std::string_view part) {
  return part.size() > 12
         && part.find_first_not_of("/abcdefghijklmnopqrstuvwxyz-_.")
              != part.npos;
}

std::string url_without_secrets(const std::string& text) {
  const url_parts x{text};
  auto out = x.scheme;
  if (x.has_user)
    out.append(hidden_mark).append("@");
  out += x.host;
  for (std::string_view left{x.path}; !left.empty();) {
    auto part = left.substr(0, left.find('/', 1));
    left.remove_prefix(part.size());
    if (looks_like_token(part))
      out.append("/").append(hidden_mark);
    else
      out += part;
  }
  return x.rest.empty() ? out : out + x.rest.front() + hidden_mark;
}

/// Returns the value of a string option.
std::string string_of(const option& x, option_values source) {
  return *std::get<std::string*>(x.place(source));
}

/// Longest part of a value that a message repeats.
constexpr std::size_t repeated_bytes_max = 60;

/// Whether a text without quotes is surely all that was meant.
bool is_whole(const ini_value& x) {
  return x.quoted || (!x.cut && x.text.find_first_of("\"'") == x.text.npos);
}

/// Where years are allowed, 6M may mean months; read as minutes it would have
/// retention remove nearly everything.
bool may_mean_months(const option& x, const ini_value& value) {
  auto text = lower_case(value.text);
  auto last = text.find_last_not_of(" \t");
  return last != text.npos && text[last] == 'm'
         && duration{x.max} > std::chrono::years{10};
}

config_error refuse(const option& x, const ini_value& value) {
  auto key = full_name(x);
  auto text = key + " must be " + render_bounds(x);
  if (was_hidden(x, value.text))
    text = key + " contains " + hidden_mark + ". Write the real value there";
  else if (may_hold_secret(x))
    text += " without control characters";
  else
    text += ", not " + quote(value.text.substr(0, repeated_bytes_max));
  if (holds<std::string>(x) && !is_whole(value))
    text = key + " must be in quotes because it contains a quote, ; or #";
  if (holds<duration>(x) && may_mean_months(x, value))
    text += ". Write min for minutes. Write months as days, such as 180d";
  return {.key = std::move(key), .text = std::move(text)};
}

bool in_bounds(const option& x, std::int64_t value) {
  return value >= x.min && value <= x.max;
}

bool printable(const std::string& text) {
  for (auto c : text)
    if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f)
      return false;
  return true;
}

/// Takes a value of the member's own type.
class taker {
public:
  taker(const option& x, const ini_value& value) : option_(x), value_(value) {
    // nop
  }

  bool operator()(bool* member) const {
    return take(member, parse_bool(value_.text));
  }

  bool operator()(std::string* member) const {
    auto text = is_choice(option_) ? lower_case(value_.text) : value_.text;
    if (!in_bounds(option_, static_cast<std::int64_t>(text.size()))
        || !printable(text) || !is_whole(value_) || was_hidden(option_, text)
        || (is_choice(option_) && !among_choices(option_, text)))
      return false;
    *member = std::move(text);
    return true;
  }

  bool operator()(duration* member) const {
    if (may_mean_months(option_, value_))
      return false;
    auto time = parse_time(value_.text);
    return take(member, time && in_bounds(option_, *time)
                          ? std::optional{duration{*time}}
                          : std::nullopt);
  }

  template <class Integer>
  bool operator()(Integer* member) const {
    auto n = parse_integer(value_.text, option_.unit == "bytes");
    return take(member, n && in_bounds(option_, *n)
                          ? std::optional{static_cast<Integer>(*n)}
                          : std::nullopt);
  }

private:
  template <class T>
  static bool take(T* member, std::optional<T> value) {
    if (value)
      *member = *value;
    return value.has_value();
  }

  const option& option_;
  const ini_value& value_;
};

std::string render_choices(const option& x) {
  std::string out;
  auto rest = x.unit;
  while (true) {
    auto bar = rest.find('|');
    out += quote(std::string{rest.substr(0, bar)});
    if (bar == rest.npos)
      return out;
    rest.remove_prefix(bar + 1);
    out += rest.find('|') == rest.npos ? " or " : ", ";
  }
}

std::string with_unit(const option& x, std::string text) {
  if (!x.unit.empty() && x.unit != "time")
    text += " (" + std::string{x.unit} + ")";
  return text;
}

} // namespace

result<void, config_error> assign(const option& x, const ini_value& value,
                                  option_values& target) {
  if (std::visit(taker{x, value}, x.place(target)))
    return {};
  return refuse(x, value);
}

result<void, config_error> assign_text(const option& x, std::string_view text,
                                       option_values& target) {
  return assign(x, {.text = std::string{text}, .quoted = true}, target);
}

std::string render(const option& x, const option_values& source) {
  auto copy = source;
  auto print = [](auto* member) -> std::string {
    using type = std::remove_pointer_t<decltype(member)>;
    if constexpr (std::is_same_v<type, bool>)
      return *member ? "true" : "false";
    else if constexpr (std::is_same_v<type, std::string>)
      return quote(*member);
    else if constexpr (std::is_same_v<type, duration>)
      return render_time(member->count());
    else
      return std::to_string(*member);
  };
  return std::visit(print, x.place(copy));
}

std::string render_in_public(const option& x, const option_values& source) {
  if (x.unit != "URL" || string_of(x, source).empty())
    return render_without_secrets(x, source);
  return quote("..." + url_parts{string_of(x, source)}.host + "...");
}

std::string render_without_secrets(const option& x,
                                   const option_values& source) {
  if (!may_hold_secret(x) || string_of(x, source).empty())
    return render(x, source);
  return quote(is_secret(x) ? hidden_mark
                            : url_without_secrets(string_of(x, source)));
}

bool is_secret(const option& x) {
  return x.unit == "secret";
}

std::string render_bounds(const option& x) {
  if (holds<bool>(x))
    return "true or false";
  if (is_choice(x))
    return render_choices(x);
  if (holds<std::string>(x))
    return with_unit(x, "a string of " + std::to_string(x.min) + " to "
                          + std::to_string(x.max) + " bytes");
  if (holds<duration>(x))
    return "a duration with a unit, from " + render_time(x.min) + " to "
           + render_time(x.max);
  return with_unit(x, "an integer from " + std::to_string(x.min) + " to "
                        + std::to_string(x.max));
}

} // namespace jindou::configs
