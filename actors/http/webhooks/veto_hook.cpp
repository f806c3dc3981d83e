#include "actors/http/webhooks/veto_hook.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/webhooks/veto_judge.hpp"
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

} // namespace

veto_fun make_veto(shared_options config, metrics_ptr stats, post_fun post,
                   std::function<std::int64_t()> now_ms) {
  auto judge = std::make_shared<veto_judge>(hook::veto, std::move(config),
                                            std::move(stats));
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
