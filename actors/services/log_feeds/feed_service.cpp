#include "actors/services/log_feeds/feed_service.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// The gate of a service, which also wakes the service after each task. So a
/// feed needs no code to get its next step.
class waking_gate final : public loop_gate {
public:
  explicit waking_gate(service_context& context)
      : context_(&context), gate_(context.gate()) {
    // nop
  }

  /// The task runs only while the context exists, but this call may come later.
  void post(std::function<void()> f) override {
    gate_->post([context = context_, task = std::move(f)] {
      task();
      context->wake();
    });
  }

  clock::time_point now() const override {
    return gate_->now();
  }

  void post_after(std::chrono::nanoseconds delay,
                  std::function<void()> f) override {
    gate_->post_after(delay, std::move(f));
  }

  std::unique_ptr<loop_timer> make_timer(clock::time_point deadline) override {
    return gate_->make_timer(deadline);
  }

  void start(waiting<void> task) override {
    gate_->start(wake_after(context_, std::move(task)));
  }

private:
  static waiting<void> wake_after(service_context* context,
                                  waiting<void> task) {
    co_await std::move(task);
    context->wake();
  }

  service_context* context_;
  std::shared_ptr<loop_gate> gate_;
};

} // namespace

feed_service::feed_service(service_context& context, feed_services services)
    : context_(context), services_(std::move(services)) {
  const auto loop = std::make_shared<waking_gate>(context);
  services_.port = &context.node();
  services_.loop = loop;
  services_.run = [loop](std::function<void()> f) { loop->post(std::move(f)); };
  services_.steady_ms = [loop] {
    return loop->now().time_since_epoch() / std::chrono::milliseconds{1};
  };
  services_.note_attempt = [this](std::string error) {
    if (error.empty())
      context_.note_success();
    else
      context_.note_error(std::move(error));
  };
  services_.post = [this, post = services_.post,
                    loop](hook which, std::string body, response_fun done) {
    post(which, std::move(body),
         [this, which, loop, f = std::move(done)](response x) mutable {
           loop->post([this, which, fun = std::move(f), got = std::move(x)] {
             services_.note_attempt(got.taken() ? ""
                                                : std::string{name_of(which)}
                                                    + ": " + got.summary());
             timed_out_[which] = got.timed_out;
             fun(got);
           });
         });
  };
}

/// A cluster member cannot save positions before it has links. It need not,
/// because it already knows where the logs ended.
waiting<void> feed_service::prepare() {
  if (context_.call().in_cluster())
    co_return;
  const auto deadline = context_.now() + back_end_wait;
  for (auto next = step();
       !all_feeds(&feed::started) && context_.now() < deadline; next = step())
    co_await context_.wait_for_work(next);
}

waiting<void> feed_service::run() {
  for (;;)
    co_await context_.wait_for_work(step());
}

/// The step gives the feeds what waits outside the mailbox. A back end that
/// hangs counts as down from its first timeout on.
waiting<void> feed_service::settle(settling& wait) {
  step();
  for (const auto& [which, x] : feeds_) {
    wait.pause_while([this, of = which] { return timed_out_[of]; });
    co_await x->settle(wait);
  }
}

void feed_service::drain(reply_ptr<void> done) {
  stopping_ = true;
  drained_ = std::move(done);
  wake();
}

loop_gate::clock::time_point feed_service::step() {
  before_step();
  std::size_t waiting_events = 0;
  for (const auto& [which, x] : feeds_) {
    x->step(stopping_);
    const auto backlog = x->backlog();
    waiting_events += backlog.waiting;
    after_step(which, backlog);
  }
  context_.set_backlog(waiting_events);
  if (drained_ && all_feeds(&feed::drained))
    std::exchange(drained_, nullptr)->answer({});
  if (all_feeds(&feed::ended))
    return loop_gate::clock::time_point::max();
  const auto push_ms
    = whole_ms(services_.config->webhook.msg_notify_event_push_interval);
  return context_.now()
         + std::chrono::milliseconds{std::min(poll_interval_ms, push_ms)};
}

bool feed_service::all_feeds(bool (feed::*is)() const) const {
  return std::ranges::all_of(
    feeds_, [is](const auto& x) { return std::invoke(is, *x.second); });
}

} // namespace jindou::actors::webhooks
