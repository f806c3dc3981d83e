#include "actors/chat/push/service/providers/endpoint_rules.hpp"

#include "actors/basics/net/trimmed.hpp"

#include <algorithm>
#include <optional>

namespace jindou::actors::device_push::providers {

namespace {

/// Allows no character that libcurl could read in another way than `parse_url`,
/// such as `%` or `\`.
bool is_plain_host(std::string_view host) {
  constexpr auto npos = std::string_view::npos;
  if (host.find(':') != npos)
    return host.find_first_not_of("0123456789abcdef:.") == npos;
  return host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_.")
           == npos
         && !host.starts_with('.') && !host.ends_with('.')
         && host.find("..") == npos;
}

std::optional<outbound::url> parse_plain_url(std::string_view text) {
  auto res = outbound::parse_url(text);
  if (!res || !res->credentials.empty())
    return std::nullopt;
  for (auto& c : res->host)
    c = c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  if (!is_plain_host(res->host))
    return std::nullopt;
  return *std::move(res);
}

std::vector<std::string> entries_between_commas(std::string_view list) {
  std::vector<std::string> res;
  while (!list.empty()) {
    const auto end = std::min(list.find(','), list.size());
    if (const auto text = trimmed(list.substr(0, end)); !text.empty())
      res.emplace_back(text);
    list.remove_prefix(std::min(end + 1, list.size()));
  }
  return res;
}

} // namespace

std::vector<std::string> topics_in(std::string_view list) {
  return entries_between_commas(list);
}

bool is_page_address(std::string_view address) {
  return parse_plain_url(address)
         && address.find('#') == std::string_view::npos;
}

result<endpoint_rules, std::string>
endpoint_rules::parse(std::string_view hosts) {
  endpoint_rules res;
  for (const auto& text : entries_between_commas(hosts)) {
    const auto star = text.starts_with("*.");
    const auto x = parse_plain_url("https://" + text.substr(star ? 2 : 0));
    if (!x || text.find_first_of("/?#") != std::string_view::npos)
      return "'" + text
             + "' is not a host such as push.example.com, *.example.com or "
               "example.com:8443";
    res.entries_.push_back({star ? '.' + x->host : x->host, x->port});
  }
  return res;
}

result<outbound::url, std::string_view>
endpoint_rules::check(std::string_view endpoint) const {
  auto x = parse_plain_url(endpoint);
  if (!x || !x->tls || endpoint.find('#') != std::string_view::npos)
    return std::string_view{
      "must be an https URL without a user name and a fragment"};
  const auto allows = [&](const entry& one) {
    return one.port == x->port
           && (one.host.starts_with('.') ? x->host.ends_with(one.host)
                                         : x->host == one.host);
  };
  if (std::ranges::none_of(entries_, allows))
    return std::string_view{"names a host or port that is not in "
                            "push.web-hosts"};
  return *std::move(x);
}

} // namespace jindou::actors::device_push::providers
