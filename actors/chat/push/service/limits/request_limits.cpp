#include "actors/chat/push/service/limits/request_limits.hpp"

#include "actors/basics/http_client/url.hpp"
#include "messages/memory_gate.hpp"
#include "messages/text/text_encoding.hpp"

#include <algorithm>

namespace jindou::actors::device_push {

namespace {

/// Beyond this number of destinations, an idle one is forgotten.
constexpr std::size_t remembered_destinations_max = 256;

} // namespace

push_destination destination_of(const push_registration& x) {
  if (x.provider != push_provider::webpush)
    return {x.provider,
            x.provider == push_provider::apns && x.sandbox ? "sandbox" : ""};
  const auto endpoint = outbound::parse_url(x.token);
  return {x.provider, endpoint ? lower_case(endpoint->origin()) : ""};
}

/// With responses after 50 ms, 512 connections carry 10,000 pushes per second,
/// which is the default quota of FCM. A connection takes up to three
/// descriptors, and both providers together get less than a fifth of all.
std::size_t provider_connections_max(std::uint64_t memory_limit,
                                     std::uint64_t files) {
  return std::max<std::uint64_t>(
    std::min(scaled_to_memory(512, memory_limit), files / 32), 64);
}

request_limits::request_limits(std::size_t connections,
                               std::size_t webhook_requests)
    : connections_(connections), webhook_requests_(webhook_requests) {
  // nop
}

std::size_t request_limits::most_of(push_provider x) const {
  if (x == push_provider::webhook)
    return webhook_requests_;
  // A stream needs no descriptor, and less memory than a connection.
  return x == push_provider::apns ? 2 * connections_ : connections_;
}

/// Users choose the hosts of Web Push, so those begin with less.
request_limits::usage
request_limits::usage_of(const push_destination& to) const {
  if (const auto found = all_.find(to); found != all_.end())
    return found->second;
  const std::size_t first = to.provider == push_provider::webpush ? 32 : 128;
  return {static_cast<double>(std::min(first, most_of(to.provider)))};
}

/// A host of Web Push gets at most three quarters of what the other hosts
/// leave. So there is room for them if it begins to hang.
std::size_t request_limits::window_of(push_provider at, const usage& x) const {
  const auto res = static_cast<std::size_t>(x.window);
  if (at != push_provider::webpush)
    return res;
  const auto left
    = connections_ - std::min(connections_, web_running_ - x.running);
  return std::min(res, left - (left / 4));
}

bool request_limits::has_room(const push_destination& to,
                              bool goes_first) const {
  const auto x = usage_of(to);
  const auto window = window_of(to.provider, x);
  // A window of one request has no reserve.
  return x.running < window
         && (goes_first || x.others < window - ((window + 6) / 8));
}

bool request_limits::is_crowded(const push_destination& to) const {
  const auto x = usage_of(to);
  return 2 * x.running >= window_of(to.provider, x);
}

void request_limits::begin(const push_destination& to, bool goes_first) {
  auto& x = all_.try_emplace(to, usage_of(to)).first->second;
  ++x.running;
  x.others += goes_first ? 0 : 1;
  web_running_ += to.provider == push_provider::webpush ? 1 : 0;
}

void request_limits::end(const push_destination& to, bool goes_first) {
  auto& x = all_.at(to);
  --x.running;
  x.others -= goes_first ? 0 : 1;
  if (to.provider != push_provider::webpush)
    return;
  --web_running_;
  if (x.running == 0 && all_.size() > remembered_destinations_max)
    all_.erase(to);
}

/// A window doubles with each round of responses. A rejection takes away only
/// its own place. So the window falls to what the provider has accepted, and a
/// user with throttled devices cannot close it for the others. A response says
/// nothing about a window that is hardly used, unless pushes wait for it. Those
/// start in batches, so most of their responses find the window half empty.
void request_limits::learn(const push_destination& to,
                           const providers::outcome& got, std::int64_t now_ms,
                           bool has_backlog) {
  auto& x = all_.at(to);
  const auto is_success = !got.overloaded && !got.lacked_stream
                          && got.next != providers::action::retry;
  if (!is_crowded(to) && !(has_backlog && is_success))
    return;
  const auto most = static_cast<double>(most_of(to.provider));
  if (got.overloaded) {
    x.window -= 1;
    x.cautious_until_ms = now_ms + caution_ms;
  } else if (got.lacked_stream) {
    x.window -= 0.5;
  } else if (is_success) {
    x.window += now_ms < x.cautious_until_ms ? 1.0 / 16 : 1;
  }
  x.window = std::min(std::max<double>(x.window, window_min), most);
}

} // namespace jindou::actors::device_push
