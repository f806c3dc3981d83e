#include "actors/http/webhooks/client/destinations.hpp"

#include "actors/basics/http_client/grpc_call.hpp"
#include "actors/basics/net/trimmed.hpp"
#include "messages/basics/try.hpp"
#include "messages/system/crypto.hpp"
#include "messages/text/hex.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <set>

namespace jindou::actors::webhooks {

namespace {

result<std::set<hook>, std::string> focus_of(std::string_view list) {
  // A back end that was written for v2 knows only these events.
  std::set all{hook::notify, hook::offline, hook::online_status};
  if (trimmed(list).empty())
    return all;
  all.insert({hook::edited, hook::deleted, hook::channel_changed,
              hook::report_created, hook::poll_closed, hook::finished,
              hook::push, hook::unread, hook::session_status});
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
             + "' is not one of msg.notify, msg.offline, user.onlinestatus, "
               "msg.edited, msg.deleted, channel.changed, report.created, "
               "poll.closed, msg.finished, msg.push, msg.unread, "
               "user.session.status";
  }
  return res;
}

std::optional<outbound::url> with_event(std::optional<outbound::url> x,
                                        hook event) {
  if (x && x->grpc)
    x->target = outbound::grpc_method;
  else if (x)
    x->target.append(x->target.find('?') == std::string::npos ? "?" : "&")
      .append("event=")
      .append(name_of(event));
  return x;
}

/// Adds the signature in jindou's header and in those of WuKongIM v3. It also
/// covers the time, so that the receiver can reject replayed requests.
void add_signature(std::vector<std::string>& headers, std::string_view secret,
                   const std::string& time, std::string_view body) {
  const auto mac = hmac_sha256(secret, (time + '.').append(body));
  const auto digest = hex_of(as_bytes(mac));
  headers.push_back("X-Jindou-Signature: t=" + time + ",v1=" + digest);
  headers.push_back("X-WK-Timestamp: " + time);
  headers.push_back("X-WK-Signature: sha256=" + digest);
}

} // namespace

bool notifies_all_messages(const option_values& chosen) {
  const auto focus = focus_of(chosen.webhook.focus_events);
  return focus && focus->contains(hook::notify);
}

result<destinations, std::string>
destinations::of(const option_values& chosen) {
  TRY(focus, focus_of(chosen.webhook.focus_events));
  std::string wrong;
  auto read = [&](const std::string& option, const std::string& text,
                  decltype(&outbound::parse_url) parse
                  = outbound::parse_url) -> std::optional<outbound::url> {
    auto x = parse(text);
    if (x)
      return *std::move(x);
    if (!text.empty())
      wrong = option + ' ' + std::string{x.error()};
    return std::nullopt;
  };
  destinations res;
  // As in v2, a gRPC address takes precedence.
  const auto& grpc = chosen.webhook.grpc_addr;
  auto events
    = trimmed(grpc).empty()
        ? read("webhook.http-addr", chosen.webhook.http_addr)
        : read("webhook.grpc-addr", grpc, outbound::parse_grpc_address);
  focus.insert(hook::notify); // See `notifies_all_messages`.
  for (auto x : focus)
    res.urls[index_of(x)] = with_event(events, x);
  auto agents = read("webhook.agent-http-addr", chosen.webhook.agent_http_addr);
  res.urls[index_of(hook::agent)] = with_event(agents, hook::notify);
  res.urls[index_of(hook::veto)] = with_event(
    read("webhook.veto-addr", chosen.webhook.veto_addr), hook::veto);
  res.urls[index_of(hook::before_send)] = with_event(
    read("webhook.before-send-addr", chosen.webhook.before_send_addr),
    hook::before_send);
  res.before_send_secret = chosen.webhook.before_send_secret;
  res.secret = chosen.webhook.secret_text;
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

outbound::http_request destinations::request_for(hook which, std::string body,
                                                 std::int64_t now) const {
  outbound::http_request res{*urls[index_of(which)], proxy};
  if (res.to.grpc)
    res.headers = {"Content-Type: application/grpc", "TE: trailers"};
  else
    res.headers = {"Content-Type: application/json"};
  const auto& key = which == hook::before_send && !before_send_secret.empty()
                      ? before_send_secret
                      : secret;
  if (!key.empty())
    add_signature(res.headers, key, std::to_string(now), body);
  res.body = res.to.grpc ? outbound::grpc_request_body(name_of(which), body)
                         : std::move(body);
  return res;
}

} // namespace jindou::actors::webhooks
