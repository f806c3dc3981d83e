#include "actors/http/api/console/browser_checks.hpp"

#include "actors/basics/net/address_list.hpp"
#include "actors/basics/net/trimmed.hpp"
#include "actors/http/api/json/json_member.hpp"
#include "messages/text/text_encoding.hpp"

#include <boost/asio/ip/address.hpp>

#include <algorithm>

namespace jindou::actors::http {

namespace {

/// Removes the first item from `list` and returns it without blanks.
std::string_view take_item(std::string_view& list, char separator) {
  const auto item = list.substr(0, list.find(separator));
  list.remove_prefix(std::min(list.size(), item.size() + 1));
  return trimmed(item);
}

/// Returns the port of `name:port` or `[address]:port`, or "".
std::string_view port_in_host(std::string_view host) {
  constexpr std::size_t digits_max = 5;
  const auto colon = host.find_last_not_of("0123456789");
  if (colon == std::string_view::npos || host[colon] != ':'
      || host.size() - colon - 1 > digits_max)
    return {};
  const auto is_bare_ipv6 = host.find(':') != colon && host[colon - 1] != ']';
  return is_bare_ipv6 ? std::string_view{} : host.substr(colon + 1);
}

struct host_name {
  /// In lower case and without a port. An address has its shortest form.
  std::string text;
  bool is_loopback = false;
  bool is_address = false;
};

host_name name_in_host(std::string_view host) {
  if (const auto port = port_in_host(host); !port.empty())
    host.remove_suffix(port.size() + 1);
  if (host.starts_with('[') && host.ends_with(']'))
    host = host.substr(1, host.size() - 2);
  const auto name = lower_case(host);
  boost::system::error_code ec;
  const auto ip = plain_address(boost::asio::ip::make_address(name, ec));
  if (ec)
    return {name, name == "localhost"};
  return {ip.to_string(), ip.is_loopback(), true};
}

} // namespace

allowed_hosts::allowed_hosts(std::string_view list) {
  while (!list.empty())
    names_.push_back(name_in_host(take_item(list, ',')).text);
}

bool allowed_hosts::allows(const browser_request& x) const {
  const auto name = name_in_host(x.host);
  return !name.text.empty()
         && (name.is_loopback || name.text == name_in_host(x.local).text
             || std::find(names_.begin(), names_.end(), name.text)
                  != names_.end());
}

bool has_domain_name(const browser_request& x) {
  const auto name = name_in_host(x.host);
  return !name.is_address && name.text.find('.') != std::string::npos;
}

bool is_cross_site(const browser_request& x) {
  // Browsers send this header only over TLS and to localhost. It is also right
  // if a proxy changes `Host`.
  if (!x.fetch_site.empty())
    return x.fetch_site != "same-origin" && x.fetch_site != "none";
  const auto origin = lower_case(x.origin);
  const auto host = lower_case(x.host);
  return !origin.empty() && origin != "http://" + host
         && origin != "https://" + host;
}

bool has_json_body(const browser_request& x) {
  auto type = x.content_type;
  return lower_case(take_item(type, ';')) == "application/json";
}

bool came_over_tls(const browser_request& x) {
  // A forged header only makes the sender's own cookie stricter.
  return x.origin.starts_with("https://")
         || x.forwarded_proto.starts_with("https");
}

std::string session_cookie_name(const browser_request& x) {
  return "jindou_session" + std::string{port_in_host(x.host)};
}

std::string_view session_cookie(const browser_request& x) {
  const auto prefix = session_cookie_name(x) + '=';
  for (auto list = x.cookie; !list.empty();)
    if (const auto item = take_item(list, ';'); item.starts_with(prefix))
      return item.substr(prefix.size());
  return {};
}

std::string_view bearer_secret(const browser_request& x) {
  auto rest = x.authorization;
  return lower_case(take_item(rest, ' ')) == "bearer" ? trimmed(rest)
                                                      : std::string_view{};
}

} // namespace jindou::actors::http
