#include "apps/node/back_end/reminder_wiring.hpp"

#include "actors/chat/reminders/service/reminder_service.hpp"
#include "actors/pools/channel/change_router.hpp"
#include "actors/services/supervision/service_host.hpp"

namespace jindou::app {

reminder_wiring::reminder_wiring(metrics& stats, bool is_on)
    : is_on_(is_on),
      totals_(std::make_shared<actors::reminders::reminder_stats>()) {
  using actors::device_push::skip_cause;
  using enum skip_cause;
  const auto add = [&stats](std::string_view cause, auto read) {
    stats.gauge("jindou_webhook_unread_skipped_total",
                "Messages that caused no reminder (msg.unread) for one of "
                "their receivers. The label cause says why, such as read, "
                "muted or already_reported.",
                "cause=\"" + std::string{cause} + '"', std::move(read));
  };
  for (const auto x : {read, recalled, expired, not_member, banned, erased,
                       blocked, muted, overflow, unavailable, large_group})
    add(
      actors::device_push::skip_cause_names[static_cast<std::size_t>(x)],
      [of = totals_, x] { return static_cast<double>(of->skipped.count(x)); });
  add(actors::reminders::withheld_cause,
      [of = totals_] { return static_cast<double>(of->withheld); });
  add("invalid_id",
      [of = totals_] { return static_cast<double>(of->invalid_ids); });
}

void reminder_wiring::add_service(
  const back_end::parts& of, actors::webhooks::feed_services feeds,
  std::vector<log_cursor> at_start,
  std::shared_ptr<actors::webhooks::hook_health> health) {
  feeds.starts = std::make_shared<actors::webhooks::start_positions>();
  feeds.starts->emplace(actors::webhooks::hook::unread, std::move(at_start));
  actors::device_push::push_parts shared;
  shared.is_connected
    = [online = of.online](auto uid) { return !online.devices(uid).empty(); };
  shared.history = of.user_events;
  shared.stats = {totals_, &totals_->skipped};
  if (is_on_) {
    of.user_events->make_room_for_pushes();
    of.router->watch_chats(
      [inbox = shared.changes](const auto& all) { inbox->add(all); });
  }
  const actors::reminders::reminder_parts parts{is_on_, shared, totals_,
                                                std::move(health)};
  service_ = of.services->add<actors::reminders::reminder_service>(
    actors::service_id::reminders, std::move(feeds), parts);
}

void reminder_wiring::drain(reply_ptr<void> done) const {
  service_.ask([x = std::move(done)](actors::reminders::reminder_service& in) {
    in.drain(x);
  });
}

} // namespace jindou::app
