#include "actors/services/supervision/service.hpp"

#include <exception>

namespace jindou::actors {

service_context::service_context(node_port& node,
                                 std::shared_ptr<loop_gate> gate,
                                 service_status_ptr status,
                                 job_starter start_job)
    : node_(node),
      gate_(std::move(gate)),
      status_(std::move(status)),
      start_job_(std::move(start_job)),
      follows_stop_(status_->stop.get_token(),
                    [this] { stop_.request_stop(); }) {
  // nop
}

service_context::~service_context() {
  stop_.request_stop();
}

waiting<void> service_context::sleep_until(clock::time_point time) const {
  const auto timer = gate_->make_timer(time);
  co_await timer->wait();
}

waiting<void> service_context::wait_for_work(clock::time_point until) {
  idle_timer_ = gate_->make_timer(woken_ ? now() : until);
  co_await idle_timer_->wait();
  idle_timer_ = nullptr;
  woken_ = false;
}

/// The wait ends behind the messages in the mailbox, so they make one batch.
void service_context::wake() {
  if (std::exchange(woken_, true) || !idle_timer_)
    return;
  gate_->post([this] {
    if (woken_ && idle_timer_)
      idle_timer_->cancel();
  });
}

waiting<void>
service_context::run_job(std::function<void(std::stop_token)> job) {
  const auto thrown = std::make_shared<std::exception_ptr>();
  const auto timer = gate_->make_timer(clock::time_point::max());
  start_job_(
    [thrown, f = std::move(job), stop = stop_token()] {
      try {
        f(stop);
      } catch (...) {
        *thrown = std::current_exception();
      }
    },
    [waits = timer.get()] { waits->cancel(); });
  co_await timer->wait();
  if (*thrown)
    std::rethrow_exception(*thrown);
}

} // namespace jindou::actors
