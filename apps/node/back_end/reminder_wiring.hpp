#pragma once

#include "actors/services/log_feeds/feed.hpp"
#include "apps/node/back_end/webhook_wiring.hpp"

namespace jindou::actors::reminders {
class reminder_service;
struct reminder_stats;
} // namespace jindou::actors::reminders

namespace jindou::app {

/// Connects the webhook `msg.unread` with the node and its metrics.
class reminder_wiring {
public:
  /// Adds the metrics.
  reminder_wiring(metrics& stats, bool is_on);

  /// Adds the service `reminders`, which starts at `at_start` if it has no
  /// position. If the webhook is off, the service deletes its stored state.
  void add_service(const back_end::parts& of,
                   actors::webhooks::feed_services feeds,
                   std::vector<log_cursor> at_start,
                   std::shared_ptr<actors::webhooks::hook_health> health);

  /// See `feed_service::drain`. Without the service, it drops `done`.
  void drain(reply_ptr<void> done) const;

private:
  bool is_on_;
  std::shared_ptr<actors::reminders::reminder_stats> totals_;
  actors::service_handle<actors::reminders::reminder_service> service_;
};

} // namespace jindou::app
