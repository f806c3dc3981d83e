#include "actors/basics/http_client/connection_pool.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::outbound {

namespace {

/// The interval at which waiting requests are checked against their deadlines.
constexpr std::int64_t expiry_interval_ms = 10;

std::size_t body_bytes_of(const connection_pool::request& x) {
  return x.what->body ? x.what->body->size() : 0;
}

} // namespace

connection_pool::connection_pool(dial_fun dial, std::size_t connections_max)
    : dial_(std::move(dial)), connections_max_(connections_max) {
  // nop
}

void connection_pool::add(request x) {
  if (waiting_.size() >= waiting_max || waiting_bytes_ >= waiting_bytes_max)
    return x.done({.failure = "too many requests wait", .crowded = true});
  waiting_bytes_ += body_bytes_of(x);
  waiting_.push_back(std::move(x));
}

void connection_pool::retire_connections() {
  for (auto& x : slots_)
    x.retired = true;
}

std::int64_t connection_pool::step(std::int64_t now_ms) {
  for (auto& x : slots_)
    settle(x, now_ms);
  slots_.remove_if([](auto& x) { return !x.current && x.line->closed(); });
  expire_waiting(now_ms);
  for (; !waiting_.empty(); waiting_.pop_front()) {
    auto* free = slot_for(waiting_.front().what->to);
    if (free == nullptr)
      break;
    waiting_bytes_ -= body_bytes_of(waiting_.front());
    free->current = std::move(waiting_.front());
    begin(*free);
  }
  auto wait_ms = waiting_.empty() ? idle_ms_max : expiry_interval_ms;
  for (auto& x : slots_)
    wait_ms = std::min(wait_ms, x.answer ? 0 : x.until_ms - now_ms);
  return wait_ms;
}

void connection_pool::settle(slot& x, std::int64_t now_ms) {
  auto answer = std::exchange(x.answer, std::nullopt);
  if (!answer && now_ms >= x.until_ms) {
    x.line->close();
    answer = {.failure = "no answer in time", .timed_out = true};
  }
  if (x.retired && (answer || !x.current))
    x.line->close();
  if (!answer || !x.current)
    return;
  x.until_ms = now_ms + idle_ms_max;
  std::exchange(x.current, std::nullopt)->done(*std::move(answer));
}

void connection_pool::expire_waiting(std::int64_t now_ms) {
  if (now_ms < next_expiry_ms_)
    return;
  next_expiry_ms_ = now_ms + expiry_interval_ms;
  std::erase_if(waiting_, [&](const request& x) {
    if (now_ms < x.what->deadline_ms)
      return false;
    waiting_bytes_ -= body_bytes_of(x);
    x.done({.failure = "no connection was free in time",
            .found_no_connection = true});
    return true;
  });
}

/// Returns the pool entry of an idle or new connection for `to`, or null if all
/// connections are busy. It prefers the first idle connection, so that the
/// extra connections of a load peak stay idle and time out.
connection_pool::slot* connection_pool::slot_for(const url& to) {
  auto origin = to.origin();
  slot* res = nullptr;
  for (auto& x : slots_) {
    if (x.current)
      continue;
    if (x.origin == origin)
      return &x;
    res = &x;
  }
  if (slots_.size() >= connections_max_) {
    if (res == nullptr)
      return nullptr;
    res->line->close();
    slots_.remove_if([res](auto& x) { return &x == res; });
  }
  return &slots_.emplace_back(slot{std::move(origin), {}, dial_(to), {}});
}

void connection_pool::begin(slot& x) {
  if (x.current->on_begin)
    x.current->on_begin();
  x.until_ms = x.current->what->deadline_ms;
  x.line->exchange(*x.current->what,
                   [&x](response answer) { x.answer = std::move(answer); });
}

} // namespace jindou::actors::outbound
