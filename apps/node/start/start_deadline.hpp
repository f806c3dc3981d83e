#pragma once

#include "messages/basics/reply.hpp"

#include <chrono>
#include <cstdint>
#include <future>
#include <memory>
#include <utility>

namespace jindou::app {

/// For one step of a start: a healthy group takes milliseconds, a long
/// duplicate window on a slow disk many seconds.
constexpr std::chrono::seconds start_step_max{60};

/// Hands `ask` a reply and waits for it; one that comes late goes nowhere.
/// Errors: those of the reply; `errc::unknown` after `limit`.
template <class T, class Ask>
result<T> await_reply(Ask ask,
                      std::chrono::milliseconds limit = start_step_max) {
  auto answer = std::make_shared<std::promise<result<T>>>();
  auto got = answer->get_future();
  ask(
    make_reply<T>([answer](result<T> x) { answer->set_value(std::move(x)); }));
  if (got.wait_for(limit) != std::future_status::ready)
    return errc::unknown;
  return got.get();
}

/// How long a start waits for its groups: what one may take begins anew with
/// each that gets ready, since nobody knows how much all of them have to read.
class ready_deadline {
public:
  using clock = std::chrono::steady_clock;

  ready_deadline(clock::time_point now, clock::duration of_one)
      : of_one_(of_one), until_(now + of_one) {
    // nop
  }

  /// Hears how many groups are ready. False: for too long none got so.
  bool holds(clock::time_point now, std::uint32_t ready) {
    if (ready > ready_)
      until_ = now + of_one_;
    ready_ = ready;
    return now <= until_;
  }

private:
  clock::duration of_one_;
  clock::time_point until_;
  std::uint32_t ready_ = 0;
};

} // namespace jindou::app
