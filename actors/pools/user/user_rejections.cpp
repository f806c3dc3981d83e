#include "actors/pools/user/user_rejections.hpp"

#include "actors/basics/recording/history_pool.hpp"
#include "actors/sessions/jwt/token.hpp"
#include "actors/sessions/session_events.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>

namespace jindou::actors {

namespace {

std::string_view cause_of_login(const user_services& services, const login& x,
                                errc why) {
  const auto& frame = x.request->frame;
  // Every wrong stored token is also a malformed JWT.
  if (x.jwt_rejection
      && (why != errc::auth_failed || jwt::looks_like_jwt(frame.token)))
    return cause_of_jwt(*x.jwt_rejection);
  if (why != errc::auth_failed)
    return cause_of_error(why);
  return x.view && frame.uid != services.config->http.manager_uid
           ? cause_of_token(*x.view, frame.token)
           : "wrong_token";
}

/// Records the rejected items, whose events `event_at` builds. Of a long run
/// with one error, the history would keep only the end. So the items before
/// that become one event, which makes a flood cheap.
template <class Build>
void record_rejected_items(user_history& to,
                           const std::vector<submit_item>& items,
                           Build event_at) {
  for (std::size_t i = 0, end = 0; to.is_on() && i < items.size(); ++i) {
    if (items[i].verdict == errc::none)
      continue;
    for (end = std::max(end, i);
         end < items.size() && items[end].verdict == items[i].verdict;)
      ++end;
    const auto count
      = end - i > events_per_cause_max ? end - i - events_per_cause_max : 1;
    i += count - 1;
    auto event = event_at(i);
    event.count = count;
    event.cause = cause_of_ruling({items[i].verdict, items[i].cause});
    event.seq = items[i].word_line;
    if (items[i].veto_reason != 0)
      event.code = items[i].veto_reason;
    to.record(event);
  }
}

} // namespace

void record_rejected_login(const user_services& services, const login& x,
                           errc why) {
  const auto& frame = x.request->frame;
  auto event = rejected_login_event(*x.from->content.from, frame.uid, why,
                                    x.request->json_rpc);
  event.cause = cause_of_login(services, x, why);
  event.device_flag = frame.device_flag;
  event.device_id = frame.device_id;
  services.user_events->record(
    event, x.view && x.view->exists ? uid_proof::stored : uid_proof::none);
}

void record_rejected_name(const user_services& services, const session& from,
                          std::uint32_t word_line) {
  services.stats->add(counter::words_rejected);
  auto event = session_event(from, history_kind::call_rejected,
                             cause_of_error(errc::forbidden_word));
  event.label = "login: the claim name of the JWT is not stored";
  event.seq = word_line;
  services.user_events->record(event);
}

void record_rejected_sends(const user_services& services, const sending& x) {
  record_rejected_items(*services.user_events, x.items, [&](std::size_t i) {
    return rejected_send_event(*x.from->content.from, *x.frames[i],
                               x.items[i].message_id, x.items[i].verdict);
  });
}

void record_rejected_sends(const user_services& services, const session& from,
                           const submit_batch& x) {
  record_rejected_items(*services.user_events, x.items, [&](std::size_t i) {
    const auto& item = x.items[i];
    wire::send_frame frame;
    frame.channel_type = x.channel.type;
    frame.channel_id = x.channel_id;
    frame.client_msg_no = item.client_msg_no;
    return rejected_send_event(from, frame, item.message_id, item.verdict);
  });
}

} // namespace jindou::actors
