#include "messages/basics/bucket_url.hpp"

#include "messages/system/numbers.hpp"

#include <algorithm>
#include <cstdint>

namespace jindou {

namespace {

bool has_only(std::string_view text, std::string_view allowed) {
  return !text.empty()
         && text.find_first_not_of(allowed) == std::string_view::npos;
}

bool is_bucket_host(std::string_view x) {
  return x.starts_with('[') && x.ends_with(']')
           ? has_only(x.substr(1, x.size() - 2), "0123456789abcdef:")
           : has_only(x, "abcdefghijklmnopqrstuvwxyz0123456789-._");
}

/// `x` is empty, or begins with a slash.
bool is_bucket_path(std::string_view x) {
  const auto whole = std::string{x} + '/';
  return has_only(whole, "abcdefghijklmnopqrstuvwxyz0123456789-._~/"
                         "ABCDEFGHIJKLMNOPQRSTUVWXYZ")
         && std::ranges::none_of(
           std::initializer_list<std::string_view>{"//", "/./", "/../"},
           [&whole](auto part) { return whole.find(part) != whole.npos; });
}

/// Returns the header Host for the host and the port of a URL, or "".
std::string host_header_of(std::string x, std::uint16_t default_port) {
  for (auto& c : x)
    if (c >= 'A' && c <= 'Z')
      c = static_cast<char>(c - 'A' + 'a');
  auto port = default_port;
  if (const auto at = x.rfind(':'); at != x.npos && !x.ends_with(']')) {
    port = parse_number<std::uint16_t>(x.substr(at + 1)).value_or(0);
    if (port == 0)
      return {};
    x.resize(at);
  }
  if (!is_bucket_host(x))
    return {};
  return port == default_port ? x : x + ':' + std::to_string(port);
}

} // namespace

std::optional<bucket_url> parse_bucket_url(std::string_view text) {
  const auto tls = text.starts_with("https://");
  if (!tls && !text.starts_with("http://"))
    return std::nullopt;
  bucket_url res;
  res.scheme = tls ? "https://" : "http://";
  text.remove_prefix(res.scheme.size());
  if (text.ends_with('/'))
    text.remove_suffix(1);
  const auto slash = std::min(text.find('/'), text.size());
  res.host = host_header_of(std::string{text.substr(0, slash)}, tls ? 443 : 80);
  res.path = text.substr(slash);
  if (res.host.empty() || !is_bucket_path(res.path))
    return std::nullopt;
  return res;
}

} // namespace jindou
