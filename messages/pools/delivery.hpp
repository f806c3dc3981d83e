#pragma once

#include "messages/basics/errc.hpp"
#include "messages/pools/lease.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <utility>

namespace jindou {

/// A batch on its way to an actor: holds places in its queue and is answered
/// exactly once. Whoever drops it unanswered (a killed actor, a dead mailbox,
/// an exception) answers `errc::lost` by doing so.
template <class Batch>
class delivery {
public:
  /// Called once, from any thread: must be cheap and must not block.
  using answer_fun = std::function<void(Batch&, errc)>;

  delivery(Batch content_, std::int64_t places, answer_fun fun)
      : content(std::move(content_)), answer_(std::move(fun)) {
    queued_.places = places;
    if constexpr (requires { event_of(content); })
      queued_.kind = event_of(content);
    if constexpr (requires { queued_sender_of(content); })
      queued_.sender = queued_sender_of(content);
  }

  delivery(const delivery&) = delete;
  delivery& operator=(const delivery&) = delete;

  ~delivery() {
    if (answer_)
      answer(errc::lost);
    if (lease_)
      lease_->leave(queued_);
  }

  /// Ends this delivery; the places stay taken until it is destroyed.
  void answer(errc outcome) {
    if (auto fun = std::exchange(answer_, nullptr))
      fun(content, outcome);
  }

  bool answered() const {
    return !answer_;
  }

  /// Number of queue places that the batch takes: one per event.
  std::int64_t places() const {
    return queued_.places;
  }

  /// For who hands it over: takes its places in the queue behind `where`, and
  /// gives them back when it is destroyed. `now_ns` is the steady clock.
  lease::admission enter(std::shared_ptr<lease> where, std::int64_t now_ns,
                         std::int64_t limit) {
    queued_.arrived_ns = now_ns;
    auto res = where->enter(queued_, limit);
    if (res == lease::admission::open)
      lease_ = std::move(where);
    return res;
  }

  /// Since when it has its places; 0: it has none. Steady clock, nanoseconds.
  std::int64_t arrived_ns() const {
    return queued_.arrived_ns;
  }

  /// For a part of another one, which has the places of both.
  void came_at(std::int64_t arrived_ns) {
    queued_.arrived_ns = arrived_ns;
  }

  Batch content;

private:
  queued queued_;
  std::shared_ptr<lease> lease_;
  answer_fun answer_;
};

template <class Batch>
using delivery_ptr = std::shared_ptr<delivery<Batch>>;

} // namespace jindou
