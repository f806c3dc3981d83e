#pragma once

#include "actors/http/api/node_calls.hpp"
#include "actors/net/loop_gate.hpp"

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <memory>
#include <optional>
#include <vector>

/// Helpers that pass replies from other threads to the coroutine that handles
/// an HTTP request.
namespace jindou::actors::http {

/// Waits until `n` replies have arrived or the deadline of the request has
/// passed.
struct countdown {
  countdown(const http_call& call, std::size_t n)
      : gate(call.request.gate),
        timer(gate->context(), call.deadline),
        left(n) {
    // nop
  }

  waiting<void> wait() {
    boost::system::error_code ec;
    if (left > 0)
      co_await timer.async_wait(
        boost::asio::redirect_error(boost::asio::use_awaitable, ec));
  }

  std::shared_ptr<loop_gate> gate;
  boost::asio::steady_timer timer;
  std::size_t left;
};

/// Collects the replies to `n` queries on the HTTP thread. A reply that has not
/// arrived is read as `errc::unknown`.
template <class T>
struct answer_slots : countdown {
  answer_slots(const http_call& call, std::size_t n)
      : countdown(call, n), values(n) {
    // nop
  }

  result<T> take(std::size_t i) {
    return std::move(values[i]).value_or(errc::unknown);
  }

  std::vector<std::optional<result<T>>> values;
};

template <class T>
using slots_ptr = std::shared_ptr<answer_slots<T>>;

template <class T>
slots_ptr<T> make_slots(const http_call& call, std::size_t n = 1) {
  return std::make_shared<answer_slots<T>>(call, n);
}

/// Returns a callback that stores a reply as the result of query number `i`.
/// The callback may be called from any thread. If it is called several times,
/// only the first reply is kept.
template <class T>
auto answer_to(const slots_ptr<T>& slots, std::size_t i = 0) {
  return [gate = slots->gate, weak = std::weak_ptr{slots}, i](result<T> x) {
    gate->post([weak, i, value = std::move(x)]() mutable {
      auto here = weak.lock();
      if (!here || here->values[i])
        return;
      here->values[i].emplace(std::move(value));
      if (--here->left == 0)
        here->timer.cancel();
    });
  };
}

template <class T>
waiting<result<T>> only_answer(slots_ptr<T> slots) {
  co_await slots->wait();
  co_return slots->take(0);
}

/// Prepares to wait for one reply. Sets `answer` to a new reply object for the
/// responder, and returns the object from which the caller takes the result.
template <class T>
slots_ptr<T> expect_answer(const http_call& call, reply_ptr<T>& answer) {
  auto slots = make_slots<T>(call);
  answer = make_reply<T>(answer_to(slots));
  return slots;
}

/// Returns the error of the proposal itself or, if there is none, the error of
/// its first failed command.
inline result<void>
first_error(const result<std::vector<command::applied>>& done) {
  if (!done)
    return done.error();
  for (const auto& x : *done)
    if (x.error != errc::none)
      return x.error;
  return {};
}

} // namespace jindou::actors::http
