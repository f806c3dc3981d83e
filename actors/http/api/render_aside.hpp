#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/node_api/side_thread.hpp"

#include <chrono>
#include <functional>
#include <memory>
#include <utility>

namespace jindou::actors::http {

/// Like `compute_aside`, with a deadline of its own. The calls of one user take
/// turns, so other users wait for at most one piece of that user's work.
template <class T>
waiting<result<T>> render_aside(http_call& call, std::function<T()> work) {
  constexpr std::chrono::milliseconds turn_pause{2};
  auto& turns = call.shared.users_aside;
  const auto turn = std::make_shared<bool>(); // It also ends at an exception.
  const auto is_user = call.caller.is_user();
  while (is_user && !turns[call.caller.user().uid].expired())
    co_await call.pause(turn_pause);
  if (is_user)
    turns[call.caller.user().uid] = turn;
  call.renew_deadline();
  auto res = co_await compute_aside(call, std::move(work));
  call.renew_deadline();
  if (is_user)
    turns.erase(call.caller.user().uid);
  co_return res;
}

} // namespace jindou::actors::http
