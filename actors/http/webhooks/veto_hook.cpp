#include "actors/http/webhooks/veto_hook.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/message_json.hpp"
#include "actors/http/webhooks/verdicts.hpp"
#include "actors/log.hpp"
#include "actors/log_limit.hpp"
#include "actors/steady_ms.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/frame.hpp"

#include <algorithm>
#include <ctime>

namespace jindou::actors::webhooks {

namespace {

/// Returns the JSON of a message to be checked. Only an edited message has an
/// id and a sequence number.
std::string question_json(const veto_question& x) {
  stored_message m;
  m.time = static_cast<std::uint64_t>(std::time(nullptr)) * 1'000;
  m.body.flags = wire::to_bits(x.item->flags);
  m.body.message_id = x.item->message_id;
  m.seq = x.item->seq;
  m.body.setting = x.item->setting;
  m.body.expire = x.item->expire;
  m.body.from_uid = x.from_uid;
  m.body.client_msg_no = x.item->client_msg_no;
  m.body.topic = x.item->topic;
  m.body.payload = x.item->payload;
  return http::sent_message_json(x.channel, m);
}

struct veto_judge {
  std::vector<errc> verdicts_of(const response& x, std::size_t count) {
    if (auto said = x.taken() ? read_verdicts(x.body, count) : std::nullopt) {
      auto vetoes = std::ranges::count(*said, errc::vetoed);
      stats->add(counter::sends_vetoed, static_cast<std::uint64_t>(vetoes));
      return *std::move(said);
    }
    if (x.taken() && warnings.admit(steady_ms()))
      log().warn("[veto-wrong] the response to msg.veto is not a JSON array "
                 "with true or false for each message. Check the service at "
                 "webhook.veto-addr.");
    stats->add(counter::sends_unjudged, count);
    std::vector<errc> res(count, without_verdict(x));
    return res;
  }

  /// Returns the result for messages on which the back end made no decision. A
  /// full request queue and status 413 reject the messages even with
  /// `webhook.veto-fail-open`. Otherwise a sender could bypass the check by
  /// sending very many messages, or one that is too large for a proxy.
  errc without_verdict(const response& x) const {
    if (x.crowded)
      return errc::busy;
    if (x.status == 413)
      return errc::too_large;
    return config->webhook.veto_fail_open ? errc::none : errc::unavailable;
  }

  shared_options config;
  metrics_ptr stats;
  log_limit warnings{60'000};
};

} // namespace

veto_fun make_veto(shared_options config, metrics_ptr stats, post_fun post) {
  auto judge = std::make_shared<veto_judge>(
    veto_judge{std::move(config), std::move(stats)});
  return [judge, to = std::move(post)](const std::vector<veto_question>& all,
                                       reply_ptr<std::vector<errc>> answer) {
    to(hook::veto, http::json_array(all, question_json),
       [judge, n = all.size(), back = std::move(answer)](const response& x) {
         back->answer(judge->verdicts_of(x, n));
       });
  };
}

} // namespace jindou::actors::webhooks
