#include "actors/inspection/alerts/webhook_view.hpp"

#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/alerts/skipped_view.hpp"
#include "actors/inspection/node_parts.hpp"
#include "messages/metrics/counter.hpp"

#include <spdlog/fmt/fmt.h>

namespace jindou::actors::inspection {

namespace {

constexpr std::int64_t webhook_lag_s_max
  = alert_rows::webhook_lagging.threshold;

constexpr std::pair<const char*, counter> webhook_losses[]
  = {{"notify_dropped", counter::webhook_notify_dropped},
     {"offline_dropped", counter::webhook_offline_dropped},
     {"status_dropped", counter::webhook_status_dropped},
     {"unread_dropped", counter::webhook_unread_dropped},
     {"sends_unjudged", counter::sends_unjudged}};

/// A message that `msg.notify` has skipped always raises the alert.
bool concerns_service(counter loss, const tally& minute) {
  return loss == counter::webhook_notify_dropped
         || minute.of(counter::webhook_service_losses) > 0;
}

table webhook_table(const std::vector<webhook_state>& hooks,
                    const metrics& stats) {
  if (hooks.empty())
    return ended(
      outcome::ok,
      "No webhook is enabled. See the section [webhook] in node.conf.");
  table res;
  for (auto [name, which] : webhook_losses)
    res.facts.push_back(
      {name, std::to_string(stats.value(which)), kind::number});
  res.columns = {{"event"},
                 {"receiver"},
                 {"waiting", kind::number},
                 {"lag", kind::duration},
                 {"requests", kind::number},
                 {"failed", kind::number},
                 {"last_failure"},
                 {"held", kind::number},
                 {"failed_at", kind::time}};
  res.rows.reserve(hooks.size());
  for (auto& x : hooks)
    res.rows.push_back(
      {std::string{x.name}, x.origin, std::to_string(x.backlog.waiting),
       digits(std::chrono::milliseconds{x.backlog.lag_ms}),
       std::to_string(x.requests), std::to_string(x.failed), x.last_failure,
       std::to_string(x.backlog.channels_held),
       x.failed == 0 ? "" : std::to_string(x.last_failure_ms)});
  return res;
}

} // namespace

void find_webhook_faults(std::vector<alert>& to, const tally& minute,
                         const std::vector<webhook_state>& hooks) {
  for (auto& x : hooks)
    if (x.backlog.service_lag_ms() > webhook_lag_s_max * 1'000)
      to.push_back(
        {alert_rows::webhook_lagging.name, std::string{x.name},
         fmt::format("delivery to {} lags by {} s (threshold: {} s)", x.origin,
                     x.backlog.lag_ms / 1'000, webhook_lag_s_max)});
  for (auto [name, which] : webhook_losses)
    if (auto n = minute.of(which); n > 0 && concerns_service(which, minute))
      to.push_back(
        {alert_rows::webhook_losing.name, name,
         fmt::format("events that the back end missed in the last minute: {}",
                     n)});
}

std::vector<alert> skipped_alerts(std::size_t skipped) {
  if (skipped == 0)
    return {};
  return {
    {alert_rows::webhook_skipped.name, "msg.notify",
     fmt::format("skipped messages that the back end has not accepted: {}",
                 skipped)}};
}

void add_webhooks_command(registry& to, const node_parts& of) {
  shell_command x;
  x.name = "webhooks";
  x.admin_arguments = {"resend", "drop"};
  x.usage = "[status|skipped|resend ID|resend all|drop ID|drop all]";
  x.sentence = "Show the state of the webhooks, or resend skipped messages";
  x.example = "webhooks";
  x.forms
    = {{"status", "Show the backlog and failures of each webhook", "webhooks"},
       {"skipped", "List the messages that msg.notify has skipped",
        "webhooks skipped"},
       {"resend ID|all", "Send skipped messages to the back end again",
        "webhooks resend all"},
       {"drop ID|all",
        "Remove skipped messages from the list without sending them",
        "webhooks drop all"}};
  x.arguments_max = 2;
  x.complete = first_words_of(x.forms);
  x.run = [of](const request& asked, const reply_ptr<table>& answer) {
    const auto& words = asked.arguments;
    if (!words.empty() && (words.size() > 1 || words[0] != "status"))
      return run_skipped_command(of, asked, answer);
    answer->answer(webhook_table(of.watching->webhooks(), *of.stats));
  };
  to.add(std::move(x));
}

} // namespace jindou::actors::inspection
