#pragma once

#include "actors/services/log_feeds/feed.hpp"
#include "actors/services/supervision/service.hpp"

#include <chrono>
#include <map>
#include <memory>

namespace jindou::actors::webhooks {

/// The longest wait for the feeds during start and stop. A back end that hangs
/// must not keep the node from starting or stopping.
constexpr std::chrono::seconds back_end_wait{2};

/// A service that runs feeds. They make a step after each batch of responses,
/// and at least every `poll_interval_ms`.
class feed_service : public service {
public:
  /// On a single node, it waits until the feeds have `started`.
  waiting<void> prepare() override;
  waiting<void> run() override;
  waiting<void> settle(settling& wait) override;

  /// Stops reading the Raft logs. Responds when the requests in flight have
  /// finished and the positions are saved.
  void drain(reply_ptr<void> done);

  /// Causes a step, behind the messages that are in the mailbox.
  void wake() {
    context_.wake();
  }

protected:
  /// Sets the members of `services` that depend on the actor. `services.post`
  /// may call its callbacks on any thread.
  feed_service(service_context& context, feed_services services);

  const feed_services& services() const {
    return services_;
  }

  template <class Feed, class... Args>
  Feed* add(hook which, const Args&... args) {
    auto x = std::make_unique<Feed>(args...);
    auto* res = x.get();
    feeds_[which] = std::move(x);
    return res;
  }

  virtual void before_step() {
    // nop
  }

  virtual void after_step(hook, const webhook_backlog&) {
    // nop
  }

private:
  /// Returns the latest time for the next step.
  loop_gate::clock::time_point step();
  bool all_feeds(bool (feed::*is)() const) const;

  service_context& context_;
  feed_services services_;
  std::map<hook, std::unique_ptr<feed>> feeds_;
  /// True for a hook whose last request had no response in time.
  std::map<hook, bool> timed_out_;
  reply_ptr<void> drained_;
  bool stopping_ = false;
};

} // namespace jindou::actors::webhooks
