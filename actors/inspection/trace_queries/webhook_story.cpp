#include "actors/inspection/trace_queries/webhook_story.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <iterator>
#include <string>
#include <string_view>

namespace jindou::actors::inspection {

namespace {

constexpr std::string_view webhook_note_start = "Webhook: ";

bool is_webhook_fact(const fact& x) {
  return x.name.starts_with("webhook");
}

bool is_webhook_note(const std::string& x) {
  return x.starts_with(webhook_note_start);
}

void add_webhook_failure(table& to, const char* state, const skipped_message& x,
                         const std::string& sentence) {
  to.facts.push_back({"webhook", state});
  if (x.status != 0)
    to.facts.push_back(
      {"webhook_status", std::to_string(x.status), kind::number});
  to.facts.push_back({"webhook_at", std::to_string(x.at_ms), kind::time});
  to.notes.push_back(std::string{webhook_note_start} + sentence);
}

} // namespace

void add_webhook_story(table& to, const skipped_report& of, message_seq seq) {
  if (!of.messages.empty()) {
    const auto& x = of.messages.front();
    return add_webhook_failure(
      to, "skipped", x,
      fmt::format("The back end has rejected the message (status {}), and the "
                  "node has skipped it. Run `webhooks resend {}` to send it "
                  "again.",
                  x.status, x.id));
  }
  if (!of.retried || of.retried->seq > seq)
    return;
  const auto& x = *of.retried;
  if (x.seq == seq)
    return add_webhook_failure(
      to, "retried", x,
      fmt::format("The back end has not accepted the message ({}). The node "
                  "tries again.",
                  x.outcome));
  add_webhook_failure(
    to, "waiting", x,
    fmt::format("The back end has not accepted message {} of this channel "
                "({}). Later messages wait for it.",
                x.seq, x.outcome));
  to.facts.push_back(
    {"webhook_waits_for", std::to_string(x.seq), kind::number});
}

void adopt_webhook_story(table& to, const table& from) {
  if (std::ranges::any_of(to.facts, is_webhook_fact)
      || std::ranges::none_of(from.facts, is_webhook_fact))
    return;
  std::erase_if(to.notes, is_webhook_note);
  std::ranges::copy_if(from.facts, std::back_inserter(to.facts),
                       is_webhook_fact);
  std::ranges::copy_if(from.notes, std::back_inserter(to.notes),
                       is_webhook_note);
}

} // namespace jindou::actors::inspection
