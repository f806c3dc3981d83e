#include "actors/http/api/edits/client_rules.hpp"

#include "actors/http/api/client/visible_history.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/social/social_actions.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/strict_payload.hpp"

#include <chrono>
#include <utility>

namespace jindou::actors::http {

namespace {

edit_error change_not_allowed(std::string why) {
  return {403, "not_allowed", std::move(why)};
}

/// Returns the error of an edit that gets the result `e` as a SEND.
edit_error rejected_like_send(errc e) {
  if (e == errc::rate_limited)
    return {429, "resource_exhausted", "the rate limit of SENDs is exceeded"};
  if (e == errc::too_large)
    return invalid_request("field payload is too long");
  if ((e >= errc::banned && e <= errc::not_allowed) || e == errc::vetoed)
    return change_not_allowed("the user may not send this: "
                              + std::string{to_string(e)});
  return edit_error_of(e);
}

waiting<errc> check_user_flags(http_call& call, const std::string& uid) {
  fetch_user query{uid, -1, {}};
  const auto user = co_await call.read(std::move(query));
  if (!user)
    co_return user.error();
  if ((user->channel_flags & command::channel_flags::ban) != 0)
    co_return errc::banned;
  co_return (user->channel_flags & command::channel_flags::send_ban) != 0
    ? errc::send_banned
    : errc::none;
}

waiting<errc> check_send_rates(http_call& call) {
  const auto& rates = call.options.config->rates;
  if (rates.user_per_second == 0 && rates.ip_per_second == 0)
    co_return errc::none;
  charge_send event{call.request.client.address, {}};
  const auto paid = co_await call.ask_user(call.client->uid, std::move(event));
  co_return paid ? errc::none : paid.error();
}

waiting<veto_verdict> ask_veto(http_call& call, const edit_request& request,
                               const stored_message& x) {
  submit_item item;
  item.flags = wire::flags_of(static_cast<std::uint8_t>(x.body.flags));
  item.setting = x.body.setting;
  item.expire = x.body.expire;
  item.client_msg_no = x.body.client_msg_no;
  item.topic = x.body.topic;
  item.payload = request.payload;
  item.message_id = x.body.message_id;
  item.seq = x.seq;
  auto named = request.channel;
  if (auto peer = peer_channel_id(named, call.client->uid); !peer.empty())
    named.id = std::move(peer);
  session_identity who;
  who.device_flag = call.client->device_flag;
  who.level = call.client->level;
  call.renew_deadline();
  const auto replies = call.expect<veto_verdicts>();
  call.options.veto({{std::move(named), call.client->uid, &item, &who}},
                    replies.reply());
  auto verdicts = co_await replies.one();
  call.renew_deadline();
  if (!verdicts || verdicts->empty())
    co_return veto_verdict{errc::unavailable};
  co_return std::move(verdicts->front());
}

/// A payload from the back end passes the same checks as the user's own.
waiting<std::optional<edit_error>>
apply_veto(http_call& call, edit_request& request, const stored_message& x) {
  auto verdict = co_await ask_veto(call, request, x);
  if (verdict.error != errc::none) {
    auto why = rejected_like_send(verdict.error);
    why.reason = verdict.reason;
    co_return why;
  }
  // The back end may have banned the user in the meantime.
  if (const auto e = co_await check_user_flags(call, call.client->uid);
      e != errc::none)
    co_return rejected_like_send(e);
  if (!verdict.payload)
    co_return std::nullopt;
  request.payload = *std::move(verdict.payload);
  if (request.payload.empty())
    co_return invalid_request("payload must not be empty");
  if (auto why = objection_to_edit(request, x))
    co_return why;
  co_return objection_to_payload(call, request.payload);
}

waiting<errc> check_channel_rules(http_call& call, const std::string& uid,
                                  const channel_key& channel, bool is_free) {
  std::vector<submit_batch> one(1);
  one[0].channel = channel;
  one[0].from_uid = uid;
  one[0].items.resize(1);
  one[0].check_only = true;
  one[0].is_free = is_free;
  const auto outcomes = co_await call.submit_all(std::move(one), no_traces());
  co_return outcomes.front().verdict;
}

/// Makes `request` name only the messages that the user can see, and returns
/// them.
waiting<result<std::vector<stored_message>, edit_error>>
keep_visible(http_call& call, delete_request& request) {
  auto found = co_await find_visible(call, request.wanted);
  if (!found)
    co_return found.error() == errc::too_large
      ? invalid_request("one call recalls at most 100 messages")
      : edit_error_of(found.error());
  request.from_uid = call.token_user();
  request.wanted.ids.clear();
  request.wanted.seqs.clear();
  for (const auto& x : *found)
    request.wanted.seqs.push_back(x.seq);
  co_return *std::move(found);
}

} // namespace

std::optional<edit_error> objection_to_change(const http_call& call,
                                              const stored_message& x) {
  if (x.body.from_uid != call.token_user())
    return change_not_allowed("another user has sent the message");
  const auto most = call.options.config->client_api.edit_age;
  const auto age = std::chrono::milliseconds{
    call.options.port->cluster_ms() - static_cast<std::int64_t>(x.time)};
  if (most.count() != 0 && age > most)
    return change_not_allowed("the message is too old to be changed");
  return std::nullopt;
}

std::optional<edit_error> objection_to_payload(const http_call& call,
                                               std::string_view payload) {
  if (!call.options.config->auth.strict_payloads)
    return std::nullopt;
  const auto found = wire::check_payload(payload, "");
  if (found == wire::payload_check::good)
    return std::nullopt;
  call.options.counters->add(counter::payloads_rejected);
  return invalid_request(std::string{wire::to_string(found)});
}

waiting<result<void, edit_error>> check_client_edit(http_call& call,
                                                    edit_request& request,
                                                    const stored_message& x) {
  if (auto why = objection_to_change(call, x))
    co_return *std::move(why);
  if (auto why = objection_to_payload(call, request.payload))
    co_return *std::move(why);
  auto e = co_await check_user_flags(call, call.client->uid);
  if (e == errc::none)
    e = co_await check_send_rates(call);
  if (e == errc::none && call.options.veto)
    if (auto why = co_await apply_veto(call, request, x))
      co_return *std::move(why);
  if (e == errc::none)
    e = co_await check_channel_rules(call, call.client->uid, request.channel,
                                     false);
  if (e != errc::none)
    co_return rejected_like_send(e);
  co_return result<void, edit_error>{};
}

waiting<result<void, edit_error>>
need_right_to_send(http_call& call, std::string uid, channel_key channel) {
  auto e = co_await check_user_flags(call, uid);
  if (e == errc::none)
    e = co_await check_channel_rules(call, uid, channel, true);
  if (e != errc::none)
    co_return rejected_like_send(e);
  co_return result<void, edit_error>{};
}

waiting<result<void, edit_error>> restrict_to_client(http_call& call,
                                                     delete_request& request) {
  const auto found = co_await keep_visible(call, request);
  if (!found)
    co_return found.error();
  std::optional<edit_error> why;
  for (const auto& x : *found)
    if (!why)
      why = objection_to_change(call, x);
  if (!why)
    co_return result<void, edit_error>{};
  // The owner and the administrators of a user group recall any message.
  auto moderates = co_await need_group_rights(call, request.wanted.channel);
  if (!moderates)
    co_return moderates.error().status == 403 ? *why : moderates.error();
  request.from_uid.clear();
  co_return result<void, edit_error>{};
}

waiting<result<void, edit_error>>
restrict_to_demo_user(http_call& call, delete_request& request) {
  const auto found = co_await keep_visible(call, request);
  if (!found)
    co_return found.error();
  // The deletion itself rejects the message of another sender.
  for (const auto& x : *found)
    if (auto why = objection_to_change(call, x);
        why && x.body.from_uid == call.demo_uid)
      co_return *std::move(why);
  co_return result<void, edit_error>{};
}

} // namespace jindou::actors::http
