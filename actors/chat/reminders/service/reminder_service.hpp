#pragma once

#include "actors/chat/reminders/service/reminder_feed.hpp"
#include "actors/chat/reminders/service/rows/reminder_eraser.hpp"
#include "actors/http/webhooks/hook_health.hpp"
#include "actors/services/log_feeds/feed_service.hpp"

#include <utility>

namespace jindou::actors::reminders {

/// The parts of the node that the service uses. They outlive its restarts.
struct reminder_parts {
  /// If it is false, the service only deletes what the webhook has stored.
  bool is_on = false;
  device_push::push_parts shared_with_push;
  std::shared_ptr<reminder_stats> totals;
  std::shared_ptr<webhooks::hook_health> health;
};

/// The service `reminders`. After a restart, it continues from what is stored.
class reminder_service final : public webhooks::feed_service {
public:
  reminder_service(service_context& context, webhooks::feed_services feeds,
                   const reminder_parts& parts)
      : feed_service(context, std::move(feeds)), health_(parts.health) {
    constexpr auto which = webhooks::hook::unread;
    const auto& at_start = services().starts->at(which);
    if (parts.is_on)
      add<reminder_feed>(
        which,
        reminder_services{{parts.shared_with_push, services()}, parts.totals},
        at_start);
    else
      add<reminder_eraser>(which, services(), at_start);
  }

private:
  void after_step(webhooks::hook which, const webhook_backlog& x) override {
    health_->note(which, x);
  }

  std::shared_ptr<webhooks::hook_health> health_;
};

} // namespace jindou::actors::reminders
