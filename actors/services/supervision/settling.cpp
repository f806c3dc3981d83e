#include "actors/services/supervision/settling.hpp"

#include <utility>

namespace jindou::actors {

namespace {

constexpr std::chrono::milliseconds settle_poll_interval{2};

} // namespace

settling::settling(std::shared_ptr<loop_gate> loop, settle_goal goal,
                   std::function<void()> wake)
    : loop_(std::move(loop)), goal_(std::move(goal)), wake_(std::move(wake)) {
  // nop
}

waiting<void> settling::until(std::string lag, condition passed,
                              condition paused) {
  while (result_.lag.empty() && !passed()) {
    if ((paused && paused()) || (is_down_ && is_down_()))
      co_return note_postponed(true, "a retry of " + lag);
    if (loop_->now() >= goal_.deadline) {
      result_.lag = std::move(lag);
      co_return;
    }
    if (wake_)
      wake_();
    const auto timer = loop_->make_timer(loop_->now() + settle_poll_interval);
    co_await timer->wait();
  }
}

waiting<void> settling::until_ended(std::string lag, const open_work& work,
                                    condition paused) {
  return until(
    std::move(lag),
    [&work, last = work.last()] { return work.has_passed(last); },
    std::move(paused));
}

waiting<void> settling::until_risen(std::string lag, const std::uint64_t& count,
                                    std::uint64_t n) {
  return until(std::move(lag),
               [&count, goal = count + n] { return count >= goal; });
}

/// The clock is read first. A pause between both reads can then only prolong
/// the wait.
waiting<void> settling::until_taken(std::string lag,
                                    std::function<std::int64_t()> late_ms) {
  const auto now_ms = [this] {
    return loop_->now().time_since_epoch() / std::chrono::milliseconds{1};
  };
  return until(std::move(lag),
               [now_ms, noted_ms = now_ms(), late = std::move(late_ms)] {
                 const auto since_ms = now_ms() - noted_ms;
                 return late() < since_ms;
               });
}

record::log_index settling::applied_in(group_id group) const {
  const auto found = goal_.applied.find(group);
  return found == goal_.applied.end() ? 0 : found->second;
}

} // namespace jindou::actors
