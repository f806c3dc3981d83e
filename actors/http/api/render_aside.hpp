#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/pools/views.hpp"

#include <chrono>
#include <cstddef>
#include <functional>
#include <memory>
#include <span>
#include <utility>

namespace jindou::actors::http {

/// Like `compute_aside`, with a deadline of its own. The calls of one user take
/// turns, so other users wait for at most one piece of that user's work.
template <class T>
waiting<result<T>> render_aside(http_call& call, std::function<T()> work) {
  constexpr std::chrono::milliseconds turn_pause{2};
  auto& turns = call.shared.all->users_aside;
  const auto turn = std::make_shared<bool>(); // It also ends at an exception.
  const auto is_user = call.caller.is_user();
  const auto take_turn = [&] {
    const auto all = turns.lock();
    auto& current = (*all)[call.caller.user().uid];
    if (!current.expired())
      return false;
    current = turn;
    return true;
  };
  while (is_user && !take_turn())
    co_await call.pause(turn_pause);
  // The client API has side threads of its own. Their work must not take a core
  // from the short requests of other users.
  if (call.dialect == api_dialect::client)
    work = [all = std::move(work)] {
      lower_priority_of_this_thread();
      return all();
    };
  call.renew_deadline();
  auto res = co_await compute_aside(call, std::move(work));
  call.renew_deadline();
  if (is_user)
    turns.lock()->erase(call.caller.user().uid);
  co_return res;
}

/// Does small work at once, and passes only large work to `render_aside`.
template <class T>
waiting<result<T>> render_by_size(http_call& call, bool is_large,
                                  std::function<T()> work) {
  if (!is_large)
    co_return work();
  co_return co_await render_aside(call, std::move(work));
}

/// True if a user has asked for `shown`, and their JSON would hold the thread
/// of the call for more than about a millisecond.
inline bool is_large_for_user(const http_call& call,
                              std::span<const stored_message> shown) {
  constexpr std::size_t small_bytes_max = 256 << 10;
  std::size_t bytes = 0;
  for (const auto& x : shown)
    bytes += x.body.payload.size();
  return call.caller.is_user() && bytes > small_bytes_max;
}

} // namespace jindou::actors::http
