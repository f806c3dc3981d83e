#include "actors/gateway/logins/login_scheduler.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/gateway/client_session.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// The time for new connections between two polls of all sockets. A TLS
/// signature costs as much as hundreds of SENDs.
constexpr std::int64_t login_slice_us = 500;

/// Ten seconds. The SDKs return at most 8 s after the start of a failed
/// attempt.
constexpr int storm_ticks = 40;

} // namespace

void login_scheduler::on_accepted() {
  if (++accepted_ > options_.config->gateway.login_window)
    storm_ticks_left_ = storm_ticks;
}

void login_scheduler::enqueue(client_session_ptr x) {
  if (!has_room()) {
    storm_ticks_left_ = storm_ticks;
    options_.stats->add(counter::logins_queued);
  }
  queue_.push(std::move(x), steady_ms());
  schedule();
}

void login_scheduler::postpone_handshake(client_session_ptr x) {
  options_.stats->add(counter::turns_put_off);
  handshakes_.push_back(std::move(x));
  schedule();
}

void login_scheduler::end_login(login_window::ticket x) {
  window_.end(x);
  schedule();
}

void login_scheduler::on_tick(std::int64_t now_ms) {
  window_.on_tick();
  accepted_ = 0;
  if (in_storm() && queue_.empty())
    --storm_ticks_left_;
  // The last quarter of the time limit is left for the login itself.
  const auto wait_ms
    = whole_ms(options_.config->gateway.connect_timeout) * 3 / 4;
  for (const auto& x : queue_.take_rejected(now_ms, wait_ms))
    x->end_wait(false);
  schedule();
}

void login_scheduler::clear() {
  queue_ = {};
  handshakes_.clear();
}

bool login_scheduler::has_room() const {
  return window_.size() < options_.config->gateway.login_window;
}

bool login_scheduler::has_work() const {
  return !handshakes_.empty() || (!queue_.empty() && has_room());
}

void login_scheduler::schedule() {
  if (has_work() && !std::exchange(scheduled_, true))
    poller_.post([this] { run_slice(); });
}

void login_scheduler::run_slice() {
  const auto end_us = steady_us() + login_slice_us;
  while (has_work() && steady_us() < end_us) {
    if (handshakes_.empty()) {
      (*queue_.pop())->end_wait(true);
    } else {
      handshakes_.front()->read_now();
      handshakes_.pop_front();
    }
  }
  scheduled_ = false;
  schedule();
}

} // namespace jindou::actors
