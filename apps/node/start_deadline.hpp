#pragma once

#include <chrono>
#include <cstdint>

namespace jindou::app {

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
