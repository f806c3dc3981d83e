#pragma once

#include "actors/basics/net/event_loop.hpp"
#include "actors/http/webhooks/presence/delivery_history.hpp"
#include "actors/http/webhooks/presence/session_ledger.hpp"
#include "messages/limits.hpp"

#include <array>
#include <atomic>

namespace jindou::actors::webhooks {

/// Passes logins, logouts, subscriber changes and the applier's progress to the
/// service `webhooks`. They share one queue, which defines their order. It
/// stays short, because the service never waits for the back end, and a change
/// costs it less than it costs its source. Thread-safe.
class presence_inlet final : public apply_observer {
public:
  /// The ledger and the history must live until `run` drops its tasks. `defer`
  /// must use the same queue, but need not wake the service.
  presence_inlet(executor run, executor defer, session_ledger& sessions,
                 delivery_history& history);

  void on_own_change(const online_change& x);
  void on_update(node_id from, const presence_update& x);
  void on_link_down(node_id node);

  void before_message(group_id group, record::log_index index) override;
  void before_change(subscriber_change x) override;
  void on_replaced(group_id group) override;

private:
  void post_change(std::function<void()> task);

  executor run_;
  executor defer_;
  session_ledger* sessions_;
  delivery_history* history_;
  std::atomic<std::uint64_t> changes_{1};
  /// For each group, the value of `changes_` at its last mark. A message costs
  /// only one comparison while nothing changes. Only its applier uses it.
  std::array<std::uint64_t, limits::slots + 1> marked_at_{};
};

} // namespace jindou::actors::webhooks
