#include "actors/http/webhooks/veto_hook.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/log_limit.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/frame.hpp"

#include <functional>

namespace jindou::actors::webhooks {

namespace {

/// Returns the JSON of a message to be checked. Only an edited message has an
/// id and a sequence number.
std::string question_json(std::int64_t now_ms, const veto_question& x) {
  stored_message m;
  m.time = static_cast<std::uint64_t>(now_ms);
  m.body.flags = wire::to_bits(x.item->flags);
  m.body.message_id = x.item->message_id;
  m.seq = x.item->seq;
  m.body.setting = x.item->setting;
  m.body.expire = x.item->expire;
  m.body.from_uid = x.from_uid;
  m.body.client_msg_no = x.item->client_msg_no;
  m.body.topic = x.item->topic;
  m.body.payload = x.item->payload;
  auto message = http::sent_message_json(x.channel, m);
  if (x.who == nullptr)
    return message;
  return http::json_object{}
    .text("device_id", x.who->device_id)
    .number("device_flag", x.who->device_flag)
    .number("device_level", static_cast<std::uint8_t>(x.who->level))
    .members_of(message)
    .end();
}

struct veto_judge {
  veto_verdicts verdicts_of(const response& x, std::size_t count) {
    if (auto said = x.taken() ? read_verdicts(x.body, count) : std::nullopt) {
      for (const auto& one : *said)
        count_verdict(one);
      return *std::move(said);
    }
    if (x.taken())
      warn(x.body_too_long ? "is longer than 4 MiB"
                           : "is not a JSON array with true, false or an "
                             "object with \"allow\" for each message");
    stats->add(counter::sends_unjudged, count);
    veto_verdicts res(count, {without_verdict(x)});
    // Only their sender loses messages that are too large.
    if (without_verdict(x) != errc::too_large)
      stats->add(counter::webhook_service_losses, count);
    return res;
  }

  void count_verdict(const veto_verdict& x) {
    if (x.payload) {
      stats->add(counter::sends_replaced);
    } else if (x.error == errc::vetoed) {
      stats->add(counter::sends_vetoed);
    } else if (x.error != errc::none) {
      stats->add(counter::sends_unjudged);
      stats->add(counter::webhook_service_losses);
      warn("allows a message, but has a payload that is not base64 or a reason "
           "other than 1");
    }
  }

  void warn(std::string_view what) {
    if (warnings.admit(steady_ms()))
      log().warn("[veto-wrong] the response to msg.veto {}. Check the service "
                 "at webhook.veto-addr.",
                 what);
  }

  /// Returns the result for messages on which the back end made no decision. A
  /// full request queue, status 413 and a response that is too long reject the
  /// messages even with `webhook.veto-fail-open`. Otherwise a sender could
  /// bypass the check by sending very many messages, or very large ones.
  errc without_verdict(const response& x) const {
    if (x.crowded)
      return errc::busy;
    if (x.status == 413 || (x.taken() && x.body_too_long))
      return errc::too_large;
    return config->webhook.veto_fail_open ? errc::none : errc::unavailable;
  }

  shared_options config;
  metrics_ptr stats;
  log_limit warnings{60'000};
};

} // namespace

veto_fun make_veto(shared_options config, metrics_ptr stats, post_fun post,
                   std::function<std::int64_t()> now_ms) {
  auto judge = std::make_shared<veto_judge>(
    veto_judge{std::move(config), std::move(stats)});
  return [judge, to = std::move(post),
          now = std::move(now_ms)](const std::vector<veto_question>& all,
                                   reply_ptr<veto_verdicts> answer) {
    to(hook::veto, http::json_array(all, std::bind_front(question_json, now())),
       [judge, n = all.size(), back = std::move(answer)](const response& x) {
         back->answer(judge->verdicts_of(x, n));
       });
  };
}

} // namespace jindou::actors::webhooks
