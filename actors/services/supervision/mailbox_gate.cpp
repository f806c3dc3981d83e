#include "actors/services/supervision/mailbox_gate.hpp"

#include "actors/services/supervision/service_messages.hpp"
#include "messages/actors.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <caf/actor_cast.hpp>
#include <caf/actor_clock.hpp>
#include <caf/actor_system.hpp>
#include <caf/mailbox_element.hpp>
#include <caf/send.hpp>

#include <exception>

namespace jindou::actors {

namespace {

/// Asio's handlers cannot be copied, but a `std::function` must allow that.
template <class F>
std::function<void()> copyable_task(F f) {
  return [x = std::make_shared<F>(std::move(f))] { std::move (*x)(); };
}

} // namespace

/// Asio starts, ends and destroys a coroutine through its executor. All of that
/// happens in a handler of the actor.
class mailbox_gate::executor {
public:
  explicit executor(mailbox_gate& gate) : gate_(&gate) {
    // nop
  }

  boost::asio::execution_context&
  query(boost::asio::execution::context_t) const noexcept {
    return gate_->context_;
  }

  static constexpr auto query(boost::asio::execution::blocking_t) noexcept {
    return boost::asio::execution::blocking_t::never;
  }

  template <class F>
  void execute(F f) const {
    if (!gate_->closed_)
      gate_->ready_.push_back(copyable_task(std::move(f)));
  }

  bool operator==(const executor&) const noexcept = default;

private:
  mailbox_gate* gate_;
};

class mailbox_gate::timer final : public loop_timer {
public:
  timer(mailbox_gate& gate, clock::time_point deadline)
      : gate_(gate), key_(deadline, 0) {
    // nop
  }

  waiting<void> wait() override {
    return boost::asio::async_initiate<const boost::asio::use_awaitable_t<>&,
                                       void()>(
      [this](auto resume) {
        key_ = gate_.add_timer(key_.first, copyable_task(std::move(resume)));
      },
      boost::asio::use_awaitable);
  }

  void cancel() override {
    gate_.end_timer(key_);
  }

private:
  mailbox_gate& gate_;
  timer_key key_;
};

mailbox_gate::mailbox_gate(caf::actor_system& system, caf::actor_addr owner,
                           std::uint32_t run)
    : system_(system), owner_(std::move(owner)), run_(run) {
  // nop
}

void mailbox_gate::post(std::function<void()> f) {
  if (const auto to = caf::actor_cast<service_actor>(owner_))
    caf::anon_send(to, std::make_shared<service_response>(
                         service_response{run_, std::move(f)}));
}

loop_gate::clock::time_point mailbox_gate::now() const {
  return system_.clock().now();
}

void mailbox_gate::post_after(std::chrono::nanoseconds delay,
                              std::function<void()> f) {
  add_timer(now() + delay, std::move(f));
}

std::unique_ptr<loop_timer>
mailbox_gate::make_timer(clock::time_point deadline) {
  return std::make_unique<timer>(*this, deadline);
}

void mailbox_gate::start(waiting<void> task) {
  post(copyable_task([this, x = std::move(task)]() mutable {
    boost::asio::co_spawn(executor{*this}, std::move(x),
                          [](const std::exception_ptr& e) {
                            if (e)
                              std::rethrow_exception(e);
                          });
  }));
}

mailbox_gate::timer_key mailbox_gate::add_timer(clock::time_point due,
                                                std::function<void()> f) {
  const timer_key res{due, ++last_timer_};
  if (!closed_)
    timers_.emplace(res, std::move(f));
  return res;
}

void mailbox_gate::end_timer(timer_key key) {
  if (auto found = timers_.extract(key))
    ready_.push_back(std::move(found.mapped()));
}

void mailbox_gate::expire_timers() {
  const auto time = now();
  while (!ticks_.empty() && ticks_.back() <= time)
    ticks_.pop_back();
  while (!timers_.empty() && timers_.begin()->first.first <= time)
    end_timer(timers_.begin()->first);
}

void mailbox_gate::run_ready() {
  while (!ready_.empty()) {
    const auto next = std::move(ready_.front());
    ready_.pop_front();
    next();
  }
  ask_for_tick();
}

/// A delayed message cannot be cancelled, and most timers are deadlines that
/// end early. So a timer gets no tick of its own while an earlier one is
/// coming.
void mailbox_gate::ask_for_tick() {
  if (timers_.empty())
    return;
  const auto due = timers_.begin()->first.first;
  if (due >= (ticks_.empty() ? clock::time_point::max() : ticks_.back()))
    return;
  ticks_.push_back(due);
  const auto to = caf::actor_cast<service_actor>(owner_);
  if (due <= now())
    return caf::anon_send(to, atom::tick::value);
  system_.clock().schedule_message(
    due, caf::actor_cast<caf::strong_actor_ptr>(to),
    caf::make_mailbox_element(nullptr, caf::make_message_id(), {},
                              atom::tick::value));
}

void mailbox_gate::close() {
  closed_ = true;
  // The destructors in a coroutine can use the gate.
  std::exchange(timers_, {}).clear();
  std::exchange(ready_, {}).clear();
}

} // namespace jindou::actors
