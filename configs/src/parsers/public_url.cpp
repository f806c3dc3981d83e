#include "configs/src/parsers/public_url.hpp"

#include "configs/src/parsers/address.hpp"
#include "messages/basics/bucket_url.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <optional>

namespace jindou::configs {

namespace {

using parsed_url = result<public_url, std::string>;

std::string like_example(std::string_view rule) {
  return std::string{rule} + ", as in https://chat.example.com";
}

std::string_view without_outer_spaces(std::string_view x) {
  x.remove_prefix(std::min(x.size(), x.find_first_not_of(" \t")));
  return x.substr(0, x.find_last_not_of(" \t") + 1);
}

/// Returns a host as browsers write it, or nothing if it is invalid.
std::optional<std::string> canonical_host(std::string x) {
  if (!x.starts_with('[')) {
    if (x.ends_with('.'))
      x.pop_back();
    const auto has_empty_label = ('.' + x + '.').find("..") != x.npos;
    return has_empty_label ? std::nullopt : std::optional{x};
  }
  in6_addr bytes{};
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (::inet_pton(AF_INET6, x.substr(1, x.size() - 2).c_str(), &bytes) != 1
      || ::inet_ntop(AF_INET6, &bytes, text.data(), text.size()) == nullptr)
    return std::nullopt;
  const std::string ip = text.data();
  // An IPv4-mapped address gets dots here, but not in a browser.
  return ip.find('.') == ip.npos ? '[' + ip + ']' : x;
}

/// Reads what follows the scheme. The host and the path follow the rules of
/// `files.public-url`, whose default is derived from them.
parsed_url parse_after_scheme(bool tls, std::string_view rest) {
  rest = rest.substr(0, rest.find_last_not_of('/') + 1);
  const auto slash = std::min(rest.find('/'), rest.size());
  const std::string scheme = tls ? "https://" : "http://";
  const auto authority = rest.substr(0, slash);
  if (std::ranges::any_of(authority, [](char c) { return (c & 0x80) != 0; }))
    return std::string{"must have a host name in ASCII. Write an international "
                       "name as in its DNS record, which begins with xn--"};
  public_url res{.tls = tls, .host = {}, .port = 0, .path = {}};
  res.port = tls ? 443 : 80;
  auto url = parse_bucket_url(scheme + std::string{authority});
  auto host = url ? url->host : "";
  if (const auto at = host.rfind(':'); at != host.npos && host.back() != ']') {
    res.port
      = parse_number<std::uint16_t>(host.substr(at + 1)).value_or(res.port);
    host.resize(at);
  }
  res.host = canonical_host(host).value_or("");
  if (res.host.empty())
    return like_example("must have a valid host name or IP address, and may "
                        "have a port from 1 to 65535");
  url = parse_bucket_url(scheme + std::string{rest});
  if (!url)
    return std::string{"may have only letters, digits and -._~ between the "
                       "slashes of its path, as in https://example.com/chat"};
  res.path = url->path;
  return res;
}

/// Shows the right form with the host that was typed, if that is valid.
std::string missing_scheme(std::string_view rest) {
  const auto meant = parse_after_scheme(true, rest);
  if (!meant)
    return like_example("must begin with https:// or http://");
  auto text = to_string(*meant);
  if (meant->is_local())
    text = "http" + text.substr(text.find(':'));
  return "must begin with https:// or http://. Write " + text;
}

} // namespace

std::string public_url::authority() const {
  return port == (tls ? 443 : 80) ? host : host + ':' + std::to_string(port);
}

std::string public_url::origin() const {
  return (tls ? "https://" : "http://") + authority();
}

bool public_url::is_local() const {
  const auto ip = parse_address(host + ":0");
  return ip ? is_loopback(*ip) : ('.' + host).ends_with(".localhost");
}

parsed_url parse_public_url(std::string_view text) {
  text = without_outer_spaces(text);
  if (text.size() > public_url_bytes_max)
    return "must have at most " + std::to_string(public_url_bytes_max)
           + " bytes";
  if (text.find_first_of("@?#") != text.npos)
    return like_example("must have no user, query or fragment");
  constexpr std::string_view separator = "://";
  const auto at = text.find(separator);
  if (at == text.npos)
    return missing_scheme(text);
  const auto scheme = lower_case(text.substr(0, at));
  const auto rest = text.substr(at + separator.size());
  if (scheme != "https" && scheme != "http")
    return missing_scheme(rest);
  return parse_after_scheme(scheme == "https", rest);
}

std::string to_string(const public_url& x) {
  return x.origin() + x.path;
}

} // namespace jindou::configs
