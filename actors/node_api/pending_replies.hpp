#pragma once

#include "actors/net/loop_gate.hpp"
#include "messages/basics/reply.hpp"

#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

/// Passes replies from other threads to a coroutine.
namespace jindou::actors {

/// Waits until `n` replies have arrived or the deadline has passed.
struct countdown {
  countdown(std::shared_ptr<loop_gate> loop,
            std::chrono::steady_clock::time_point deadline, std::size_t n)
      : gate(std::move(loop)), timer(gate->context(), deadline), left(n) {
    // nop
  }

  waiting<void> wait();

  std::shared_ptr<loop_gate> gate;
  boost::asio::steady_timer timer;
  std::size_t left;
};

/// Collects the replies to `n` requests on the thread of a loop. A reply that
/// has not arrived by the deadline is read as `errc::unknown`.
template <class T>
class pending_replies {
public:
  pending_replies(const std::shared_ptr<loop_gate>& loop,
                  std::chrono::steady_clock::time_point deadline, std::size_t n)
      : state_(std::make_shared<state>(loop, deadline, n)) {
    state_->values.resize(n);
  }

  /// Returns a callback that stores the result of request number `i`. Any
  /// thread may call it. If it is called several times, the first result is
  /// kept.
  auto receiver(std::size_t i = 0) const {
    return [gate = state_->gate, weak = std::weak_ptr{state_}, i](result<T> x) {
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

  /// Returns the reply object for request number `i`.
  reply_ptr<T> reply(std::size_t i = 0) const {
    return make_reply<T>(receiver(i));
  }

  /// Waits for the only result. The coroutine may outlive this object.
  waiting<result<T>> one() const {
    return take_one(state_);
  }

  /// Waits for all results, and returns them in the order of their requests.
  waiting<std::vector<result<T>>> all() const {
    return take_all(state_);
  }

private:
  struct state : countdown {
    using countdown::countdown;
    std::vector<std::optional<result<T>>> values;
  };

  static waiting<result<T>> take_one(std::shared_ptr<state> from) {
    co_await from->wait();
    co_return std::move(from->values[0]).value_or(errc::unknown);
  }

  static waiting<std::vector<result<T>>> take_all(std::shared_ptr<state> from) {
    co_await from->wait();
    std::vector<result<T>> res;
    res.reserve(from->values.size());
    for (auto& x : from->values)
      res.push_back(std::move(x).value_or(errc::unknown));
    co_return res;
  }

  std::shared_ptr<state> state_;
};

} // namespace jindou::actors
