// What becomes of events while an operator holds their user.

#include "actors/user/user.hpp"
#include "messages/limits.hpp"

#include <chrono>

namespace jindou::actors {

void user_state::take_next() {
  auto next = waiting_.pop_front();
  current_ = std::move(next.x);
  current_since_ms_ = next.since_ms;
  next_event_ = 0;
}

/// Notes since when events wait for the operator.
void user_state::note_held() {
  if (!inspection::is_held(*self_->lease()))
    return;
  auto now = services_->steady_ms();
  auto note = [now](std::int64_t& since_ms) {
    since_ms = since_ms == 0 ? now : since_ms;
  };
  note(current_since_ms_);
  for (auto& x : waiting_)
    note(x.since_ms);
}

/// Everybody has an answer in time: what is too late passes. SENDs are refused
/// then, all else goes its way.
inspection::pace user_state::pace_of_next() const {
  using namespace std::chrono;
  auto pace = inspection::pace_of(*self_->lease());
  if (pace != inspection::pace::none || current_since_ms_ == 0)
    return pace;
  auto waited = milliseconds{services_->steady_ms() - current_since_ms_};
  return waited > limits::request_deadline ? inspection::pace::late : pace;
}

} // namespace jindou::actors
