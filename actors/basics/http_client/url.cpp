#include "actors/basics/http_client/url.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <sys/un.h>

namespace jindou::actors::outbound {

namespace {

using namespace std::string_view_literals;

template <class Number>
bool read_whole(std::string_view digits, Number& to, int base) {
  const auto read = parse_number<Number>(digits, base);
  to = read.value_or(to);
  return read.has_value();
}

/// Percent-decodes the user info of a URL and returns it as `user:password`. A
/// percent sign that does not start a valid escape is kept.
std::string credentials_of(std::string_view text) {
  std::string res;
  for (std::size_t i = 0; i < text.size(); ++i) {
    std::uint8_t code = 0;
    auto escape = text[i] == '%' && i + 2 < text.size()
                  && read_whole(text.substr(i + 1, 2), code, 16);
    res += escape ? static_cast<char>(code) : text[i];
    i += escape ? 2 : 0;
  }
  return text.find(':') == text.npos ? res + ':' : res;
}

bool read_authority(std::string_view text, url& to) {
  to.port = to.tls ? 443 : 80;
  if (auto at = text.rfind(':'); at != text.npos && !text.ends_with(']')) {
    if (!read_whole(text.substr(at + 1), to.port, 10))
      return false;
    text = text.substr(0, at);
  }
  auto ipv6 = text.starts_with('[') && text.ends_with(']');
  to.host = ipv6 ? text.substr(1, text.size() - 2) : text;
  return to.port != 0 && !to.host.empty()
         && to.host.find_first_of(ipv6 ? "[]" : "[]:") == text.npos;
}

bool remove_prefix(std::string_view& text, std::string_view prefix) {
  if (!text.starts_with(prefix))
    return false;
  text.remove_prefix(prefix.size());
  return true;
}

bool needs_escapes(std::string_view text) {
  return std::ranges::any_of(text, [](char c) { return c <= ' ' || c > '~'; });
}

} // namespace

std::string url::authority() const {
  auto ipv6 = host.find(':') != host.npos;
  return (ipv6 ? '[' + host + ']' : host) + ':' + std::to_string(port);
}

std::string url::origin() const {
  if (grpc)
    return socket_path.empty() ? "grpc://" + authority()
                               : "unix:" + socket_path;
  return (tls ? "https://" : "http://") + authority();
}

result<url, std::string_view> parse_url(std::string_view text) {
  if (needs_escapes(text))
    return "contains a space or another character that must be escaped"sv;
  url res;
  res.tls = text.starts_with("https://");
  if (!res.tls && !text.starts_with("http://"))
    return "must begin with http:// or https://"sv;
  text = text.substr(0, text.find('#')).substr(text.find("//") + 2);
  auto authority = text.substr(0, text.find_first_of("/?"));
  res.target = text.substr(authority.size());
  if (!res.target.starts_with('/'))
    res.target.insert(0, 1, '/');
  if (auto at = authority.rfind('@'); at != text.npos) {
    res.credentials = credentials_of(authority.substr(0, at));
    authority.remove_prefix(at + 1);
  }
  if (!read_authority(authority, res))
    return "must have a host, and any port must be from 1 to 65535"sv;
  return res;
}

result<url, std::string_view> parse_grpc_address(std::string_view text) {
  constexpr auto wrong = "must be host:port or unix:path, without http://"sv;
  text = trimmed(text);
  if (needs_escapes(text))
    return wrong;
  url res{false, "localhost", 80, "/", {}, true};
  if (remove_prefix(text, "unix://") || remove_prefix(text, "unix:")) {
    if (text.empty() || text.size() >= sizeof(sockaddr_un::sun_path))
      return "must have a socket path of 1 to 107 bytes"sv;
    res.socket_path = text;
    return res;
  }
  // In `dns:6979`, the first word is a host name.
  if (!remove_prefix(text, "passthrough:///") && !remove_prefix(text, "dns:///")
      && std::ranges::count(text, ':') > 1)
    remove_prefix(text, "dns:");
  auto address = (text.starts_with(':') ? res.host : "") + std::string{text};
  if (text.find_first_of("/?#@") != text.npos || text.find(':') == text.npos
      || text.ends_with(']') || !read_authority(address, res))
    return wrong;
  return res;
}

} // namespace jindou::actors::outbound
