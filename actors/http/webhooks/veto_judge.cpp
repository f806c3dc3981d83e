#include "actors/http/webhooks/veto_judge.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors::webhooks {

veto_judge::veto_judge(hook form, shared_options config, metrics_ptr stats)
    : form_(form), config_(std::move(config)), stats_(std::move(stats)) {
  // nop
}

veto_verdicts veto_judge::verdicts_of(const response& x, std::size_t count) {
  if (auto said = x.taken() ? read(x, count) : std::nullopt) {
    for (const auto& one : *said)
      count_verdict(one);
    return *std::move(said);
  }
  stats_->add(counter::sends_unjudged, count);
  const auto error = without_verdict(x);
  // Only their sender loses messages that are too large.
  if (error != errc::too_large)
    stats_->add(counter::webhook_service_losses, count);
  return veto_verdicts(count, {error});
}

std::optional<veto_verdicts> veto_judge::read(const response& x,
                                              std::size_t count) {
  if (x.body_too_long) {
    warn("is longer than 4 MiB");
  } else if (form_ == hook::veto) {
    if (auto all = read_verdicts(x.body, count))
      return all;
    warn("is not a JSON array with true, false or an object with \"allow\" "
         "for each message");
  } else {
    if (auto one = x.status == 200 ? read_decision(x.body) : std::nullopt)
      return veto_verdicts{*std::move(one)};
    warn("does not have status 200 and a JSON object with only \"allow\" and "
         "a valid \"payload\" or \"reason_code\"");
  }
  return std::nullopt;
}

/// Returns the result for messages on which the back end made no decision. A
/// full request queue, status 413 and a response that is too long reject the
/// messages, whatever the options say. Otherwise a sender could bypass the
/// check by sending very many messages, or very large ones.
errc veto_judge::without_verdict(const response& x) const {
  if (x.crowded || (x.found_no_connection && form_ == hook::before_send))
    return errc::busy;
  if (x.status == 413 || (x.taken() && x.body_too_long))
    return errc::too_large;
  const auto& chosen = config_->webhook;
  const auto& rule
    = x.timed_out ? chosen.before_send_on_timeout : chosen.before_send_on_error;
  const auto passes
    = form_ == hook::veto ? bool{chosen.veto_fail_open} : rule == "allow";
  return passes ? errc::none : errc::unavailable;
}

void veto_judge::count_verdict(const veto_verdict& x) {
  if (x.payload) {
    stats_->add(counter::sends_replaced);
  } else if (x.error == errc::vetoed) {
    stats_->add(counter::sends_vetoed);
  } else if (x.error == errc::too_large) {
    stats_->add(counter::sends_unjudged);
    warn("has a payload of more than 32767 bytes");
  } else if (x.error != errc::none) {
    stats_->add(counter::sends_unjudged);
    stats_->add(counter::webhook_service_losses);
    warn(form_ == hook::veto
           ? "allows a message, but has a payload that is not base64 or a "
             "reason other than 1"
           : "rejects a message, but has an unknown or repeated field");
  }
}

void veto_judge::warn(std::string_view what) {
  if (warnings_.admit(steady_ms()))
    log().warn("[veto-wrong] the response to {} {}. Check the service at "
               "webhook.{}-addr.",
               name_of(form_), what,
               form_ == hook::veto ? "veto" : "before-send");
}

} // namespace jindou::actors::webhooks
