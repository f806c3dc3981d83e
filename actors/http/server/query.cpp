#include "actors/http/server/query.hpp"

#include "messages/text/text_encoding.hpp"

#include <algorithm>

namespace jindou::actors::http {

namespace {

int hex_digit(char c) {
  if (c >= '0' && c <= '9')
    return c - '0';
  if (c >= 'a' && c <= 'f')
    return c - 'a' + 10;
  if (c >= 'A' && c <= 'F')
    return c - 'A' + 10;
  return -1;
}

std::optional<std::string> decoded(std::string_view text) {
  std::string out;
  out.reserve(text.size());
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '+') {
      out += ' ';
    } else if (text[i] != '%') {
      out += text[i];
    } else {
      auto high = i + 2 < text.size() ? hex_digit(text[i + 1]) : -1;
      auto low = i + 2 < text.size() ? hex_digit(text[i + 2]) : -1;
      if (high < 0 || low < 0)
        return std::nullopt;
      out += static_cast<char>(high * 16 + low);
      i += 2;
    }
  }
  return out;
}

/// Returns the undecoded value of the next parameter called `name`, and removes
/// everything up to its end from `query`.
std::optional<std::string_view> take_value(std::string_view& query,
                                           std::string_view name) {
  while (!query.empty()) {
    auto end = query.find('&');
    auto pair = query.substr(0, end);
    query.remove_prefix(end == std::string_view::npos ? query.size() : end + 1);
    auto equals = pair.find('=');
    if (decoded(pair.substr(0, equals)) == name)
      return equals == std::string_view::npos ? std::string_view{}
                                              : pair.substr(equals + 1);
  }
  return std::nullopt;
}

/// Returns where the host of a URL begins; 0: it is a path.
std::size_t host_of(std::string_view target) {
  auto same = [](char small, char any) { return small == (any | 0x20); };
  for (std::string_view scheme : {"http://", "https://"})
    if (target.size() >= scheme.size()
        && std::equal(scheme.begin(), scheme.end(), target.begin(), same))
      return scheme.size();
  return 0;
}

} // namespace

target_parts split_target(std::string_view target) {
  target = target.substr(0, target.find('#'));
  auto host = host_of(target);
  target.remove_prefix(host);
  auto mark = target.find('?');
  auto path = target.substr(0, mark);
  auto query = mark == std::string_view::npos ? std::string_view{}
                                              : target.substr(mark + 1);
  if (host == 0)
    return {path, query};
  auto slash = path.find('/');
  if (path.empty() || slash == 0)
    return {}; // a URL without host
  return {slash == std::string_view::npos ? "/" : path.substr(slash), query};
}

std::optional<std::string> query_value(std::string_view query,
                                       std::string_view name) {
  auto raw = take_value(query, name);
  return raw ? decoded(*raw) : std::nullopt;
}

std::optional<bool> query_flag(std::string_view query, std::string_view name) {
  const auto value = query_value(query, name);
  if (!value)
    return std::nullopt;
  return *value == "1" || lower_case(*value) == "true";
}

bool is_ambiguous(std::string_view query, std::string_view name) {
  auto first = query_value(query, name);
  while (auto raw = take_value(query, name))
    if (!first || decoded(*raw) != first)
      return true;
  return false;
}

bool matches_path(std::string_view pattern, std::string_view path) {
  for (auto at = pattern.find('{'); at != std::string_view::npos;
       at = pattern.find('{')) {
    if (!path.starts_with(pattern.substr(0, at)))
      return false;
    pattern.remove_prefix(pattern.find('}') + 1);
    path.remove_prefix(std::min(path.find('/', at), path.size()));
  }
  return path == pattern;
}

std::string path_value(std::string_view path, std::size_t n) {
  std::string out;
  std::size_t slashes = 0;
  for (auto c : path) {
    if (c == '/')
      ++slashes;
    else if (slashes == n + 1 && (c == '+' || c == '&'))
      out += c == '+' ? "%2B" : "%26";
    else if (slashes == n + 1)
      out += c;
  }
  return out;
}

} // namespace jindou::actors::http
