#pragma once

#include "actors/basics/net/loop_gate.hpp"
#include "messages/basics/reply.hpp"

#include <any>
#include <chrono>
#include <memory>
#include <span>
#include <utility>
#include <vector>

/// Passes replies from other threads to a coroutine.
namespace jindou::actors {

/// The part of `pending_replies` that does not depend on the type of the
/// replies. There are many such types, and this part is compiled only once.
class reply_slots {
  struct state;

public:
  /// Stores the first value that it gets in one slot. Any thread may call it.
  struct writer {
    void operator()(std::any value) const;

    std::shared_ptr<loop_gate> gate;
    std::weak_ptr<state> slots;
    std::size_t index;
  };

  reply_slots(const std::shared_ptr<loop_gate>& loop,
              std::chrono::steady_clock::time_point deadline, std::size_t n);

  writer writer_of(std::size_t i) const;

  /// Waits until all slots have a value or the deadline has passed.
  waiting<void> wait() const;

  std::span<std::any> values() const;

private:
  std::shared_ptr<state> state_;
};

/// Collects the replies to `n` requests on the thread of a loop. A reply that
/// has not arrived by the deadline is read as `errc::unknown`.
template <class T>
class pending_replies {
public:
  pending_replies(const std::shared_ptr<loop_gate>& loop,
                  std::chrono::steady_clock::time_point deadline, std::size_t n)
      : slots_(loop, deadline, n) {
    // nop
  }

  /// Returns a callback that stores the result of request number `i`. Any
  /// thread may call it. If it is called several times, the first result is
  /// kept.
  auto receiver(std::size_t i = 0) const {
    return [write = slots_.writer_of(i)](result<T> x) { write(std::move(x)); };
  }

  /// Returns the reply object for request number `i`.
  reply_ptr<T> reply(std::size_t i = 0) const {
    return make_reply<T>(receiver(i));
  }

  /// Waits for the only result. The coroutine may outlive this object.
  waiting<result<T>> one() const {
    return take_one(slots_);
  }

  /// Waits for all results, and returns them in the order of their requests.
  waiting<std::vector<result<T>>> all() const {
    return take_all(slots_);
  }

private:
  static result<T> take(std::any& slot) {
    if (auto* value = std::any_cast<result<T>>(&slot))
      return std::move(*value);
    return errc::unknown;
  }

  static waiting<result<T>> take_one(reply_slots from) {
    co_await from.wait();
    co_return take(from.values().front());
  }

  static waiting<std::vector<result<T>>> take_all(reply_slots from) {
    co_await from.wait();
    std::vector<result<T>> res;
    res.reserve(from.values().size());
    for (auto& x : from.values())
      res.push_back(take(x));
    co_return res;
  }

  reply_slots slots_;
};

/// Passes a failed delivery on as the reply. After a good one, the receiver of
/// the delivery replies.
template <class T>
auto failed_delivery_to(const pending_replies<T>& replies) {
  return [to = replies.receiver()](auto&, errc e) {
    if (e != errc::none)
      to(e);
  };
}

} // namespace jindou::actors
