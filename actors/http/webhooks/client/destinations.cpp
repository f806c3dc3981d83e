#include "actors/http/webhooks/client/destinations.hpp"

#include "actors/net/trimmed.hpp"
#include "messages/basics/hex.hpp"
#include "messages/wire/base64.hpp"

#include <openssl/evp.h>
#include <openssl/hmac.h>

#include <algorithm>
#include <set>

namespace jindou::actors::webhooks {

namespace {

result<std::set<hook>, std::string> focus_of(std::string_view list) {
  const std::set all{hook::notify, hook::offline, hook::online_status};
  if (trimmed(list).empty())
    return std::set{all};
  std::set<hook> res;
  while (!list.empty()) {
    auto item = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), item.size() + 1));
    auto name = trimmed(item);
    if (auto i = std::ranges::find(all, name, name_of); i != all.end())
      res.insert(*i);
    // v2 accepts this event name but never sends the event.
    else if (name != "msg.stream")
      return "webhook.focus-events: '" + std::string{name}
             + "' is not one of msg.notify, msg.offline, user.onlinestatus";
  }
  return res;
}

std::optional<url> with_event(std::optional<url> x, hook event) {
  if (x)
    x->target.append(x->target.find('?') == std::string::npos ? "?" : "&")
      .append("event=")
      .append(name_of(event));
  return x;
}

std::string basic_line(const std::string& field, const url& of) {
  if (of.credentials.empty())
    return {};
  return field + ": Basic " + wire::base64_encode(as_bytes(of.credentials))
         + "\r\n";
}

/// Returns the `X-Jindou-Signature` header. The signature also covers the time,
/// so that the receiver can reject replayed requests.
std::string signature_line(std::string_view secret, const std::string& time,
                           std::string_view body) {
  auto text = (time + '.').append(body);
  std::array<unsigned char, 32> mac{};
  HMAC(EVP_sha256(), secret.data(), static_cast<int>(secret.size()),
       reinterpret_cast<const unsigned char*>(text.data()), text.size(),
       mac.data(), nullptr);
  return "X-Jindou-Signature: t=" + time
         + ",v1=" + hex_of(std::as_bytes(std::span{mac})) + "\r\n";
}

} // namespace

result<destinations, std::string>
destinations::of(const option_values& chosen) {
  auto focus = focus_of(chosen.webhook.focus_events);
  if (!focus)
    return focus.error();
  std::string wrong;
  auto read = [&](const std::string& option,
                  const std::string& text) -> std::optional<url> {
    auto x = parse_url(text);
    if (x)
      return *std::move(x);
    if (!text.empty())
      wrong = option + ' ' + std::string{x.error()};
    return std::nullopt;
  };
  destinations res;
  auto events = read("webhook.http-addr", chosen.webhook.http_addr);
  for (auto x : *focus)
    res.urls[index_of(x)] = with_event(events, x);
  auto agents = read("webhook.agent-http-addr", chosen.webhook.agent_http_addr);
  if (focus->contains(hook::notify))
    res.urls[index_of(hook::agent)] = with_event(agents, hook::notify);
  res.urls[index_of(hook::veto)] = with_event(
    read("webhook.veto-addr", chosen.webhook.veto_addr), hook::veto);
  res.urls[index_of(hook::data_source)]
    = read("datasource.addr", chosen.datasource.addr);
  res.proxy = read("webhook.proxy", chosen.webhook.proxy);
  if (res.proxy && res.proxy->tls)
    wrong = "webhook.proxy must begin with http://";
  if (!wrong.empty())
    return wrong;
  return res;
}

bool destinations::empty() const {
  return std::ranges::none_of(urls, [](auto& x) { return x.has_value(); });
}

std::string destinations::post_head(const url& to, std::string_view body,
                                    std::int64_t now) const {
  auto host = to.authority();
  if (to.port == (to.tls ? 443 : 80))
    host.resize(host.rfind(':'));
  // With TLS the request goes through a tunnel, and the proxy does not see it.
  auto to_proxy = proxy && !to.tls;
  auto res = "POST " + (to_proxy ? "http://" + host : "") + to.target
             + " HTTP/1.1\r\nHost: " + host
             + "\r\nUser-Agent: jindou\r\nContent-Type: application/json\r\n"
             + "Content-Length: " + std::to_string(body.size()) + "\r\n"
             + basic_line("Authorization", to);
  if (to_proxy)
    res += basic_line("Proxy-Authorization", *proxy);
  if (!secret.empty())
    res += signature_line(secret, std::to_string(now), body);
  return res + "\r\n";
}

std::string destinations::tunnel_head(const url& to) const {
  if (!proxy || !to.tls)
    return {};
  return "CONNECT " + to.authority() + " HTTP/1.1\r\nHost: " + to.authority()
         + "\r\n" + basic_line("Proxy-Authorization", *proxy) + "\r\n";
}

} // namespace jindou::actors::webhooks
