#include "actors/inspection/alerts/webhook_view.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/alerts/alert_table.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/node_parts.hpp"
#include "actors/inspection/shell_command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <atomic>
#include <optional>

namespace jindou::actors::inspection {

namespace {

using skipped_action = skipped_request::action;

std::optional<skipped_request>
read_skipped_request(const std::vector<std::string>& words) {
  if (words.size() == 1 && words[0] == "skipped")
    return skipped_request{};
  if (words.size() != 2 || (words[0] != "resend" && words[0] != "drop"))
    return std::nullopt;
  skipped_request res;
  res.what = words[0] == "drop" ? skipped_action::drop : skipped_action::resend;
  res.id = parse_number<decltype(res.id)>(words[1]).value_or(0);
  if (res.id <= 0 && words[1] != "all")
    return std::nullopt;
  return res;
}

/// Returns the rows, newest first.
table skipped_rows(std::vector<skipped_message> all, bool with_outcome) {
  std::ranges::stable_sort(all, std::greater{}, &skipped_message::at_ms);
  table res;
  // The id is text, because it is too large for the numbers of JavaScript.
  res.columns = {{"message_id"},
                 {"channel"},
                 {"seq", kind::number},
                 {"skipped", kind::time},
                 {"status", kind::number}};
  if (with_outcome)
    res.columns.push_back({"result"});
  res.rows.reserve(all.size());
  for (const auto& x : all) {
    res.rows.push_back({std::to_string(x.id), spell(x.channel),
                        std::to_string(x.seq), std::to_string(x.at_ms),
                        std::to_string(x.status)});
    if (with_outcome)
      res.rows.back().push_back(x.outcome);
  }
  return res;
}

table skipped_table(const skipped_report& x, skipped_action what,
                    message_id id) {
  auto res = skipped_rows(x.messages, what != skipped_action::list);
  if (x.failed != 0)
    res.notes.push_back(
      fmt::format("{} of {} messages were not sent, and stay in the list.",
                  x.failed, x.messages.size()));
  if (x.groups_unreadable != 0)
    res.notes.push_back(fmt::format(
      "This node cannot read the lists of {} Raft groups. Try another node.",
      x.groups_unreadable));
  if (x.groups_unsaved != 0)
    res.notes.push_back(fmt::format(
      "The lists of {} Raft groups could not be changed, so their messages "
      "may still be listed.",
      x.groups_unsaved));
  if (x.messages.empty() && id != 0)
    res.notes.push_back(fmt::format("Message {} is not in the list.", id));
  if (!res.notes.empty())
    res.end = outcome::failed;
  else if (x.messages.empty())
    res.notes.emplace_back("There are no skipped messages.");
  return res;
}

table skipped_failure(errc why) {
  return ended(outcome::failed,
               why == errc::busy
                 ? "another `webhooks resend` or `webhooks drop` is still "
                   "running on this node."
                 : "the node is stopping.");
}

/// Runs `webhooks skipped`, `webhooks resend` or `webhooks drop`, and rejects
/// all other arguments.
void run_skipped_command(const node_parts& of, const request& asked,
                         const reply_ptr<table>& answer) {
  auto x = read_skipped_request(asked.arguments);
  if (!x)
    return answer->answer(
      ended(outcome::usage, "usage: webhooks [status|skipped|resend ID|resend "
                            "all|drop ID|drop all]. ID is a message id."));
  if (!of.skipped)
    return answer->answer(ended(
      outcome::failed,
      "msg.notify is not enabled. See the section [webhook] in node.conf."));
  // The reporter responds on its own thread.
  using response = result<skipped_report>;
  auto slot = std::make_shared<std::atomic<std::shared_ptr<const response>>>();
  x->answer = make_reply<skipped_report>([slot](response got) {
    slot->store(std::make_shared<const response>(std::move(got)));
  });
  auto poll
    = [slot, what = x->what, id = x->id](bool last) -> std::optional<table> {
    if (auto got = slot->load())
      return *got ? skipped_table(**got, what, id)
                  : skipped_failure(got->error());
    if (!last)
      return std::nullopt;
    return ended(outcome::failed,
                 "the command has not finished yet, and continues in the "
                 "background. Run `webhooks skipped` to see what is left.");
  };
  of.skipped(*std::move(x));
  respond_when(std::move(poll), asked, answer);
}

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
