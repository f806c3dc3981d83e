#include "actors/chat/history/api/edits/client_rules.hpp"

#include "actors/basics/moderation/send_rules.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/pins/api/back_end_pins.hpp"
#include "actors/chat/threads/presses.hpp"
#include "actors/http/api/guards/content_rules.hpp"
#include "actors/http/api/guards/policy_check.hpp"
#include "actors/node_api/access/policy_reads.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/chat/threads/card_terms.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/wire/strict_payload.hpp"

#include <array>
#include <chrono>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

std::optional<api_error> objection_to_change(const http_call& call,
                                             const stored_message& x) {
  if (x.body.from_uid != call.caller.user().uid)
    return not_allowed("another user has sent the message");
  if (is_status_line(x.body))
    return not_allowed("only the back end may change a status line");
  const auto most = call.options.config->client_api.edit_age;
  const auto age = std::chrono::milliseconds{
    call.options.port->cluster_ms() - static_cast<std::int64_t>(x.time)};
  if (most.count() != 0 && age > most)
    return not_allowed("the message is too old to be changed");
  return std::nullopt;
}

/// Applies `auth.strict-payloads`. An edited message is stored, so it cannot be
/// a command.
std::optional<api_error> objection_to_payload(const http_call& call,
                                              std::string_view payload) {
  if (!call.options.config->auth.strict_payloads)
    return std::nullopt;
  const auto found = wire::check_payload(payload, "");
  if (found == wire::payload_check::good)
    return std::nullopt;
  call.options.counters->add(counter::payloads_rejected);
  return invalid_request(std::string{wire::to_string(found)});
}

waiting<errc> check_send_rates(http_call& call) {
  const auto& rates = call.options.config->rates;
  if (rates.user_per_second == 0 && rates.ip_per_second == 0)
    co_return errc::none;
  charge_send event{call.request.client.address, {}};
  CO_TRY(co_await call.ask_user(call.caller.user().uid, std::move(event)));
  co_return errc::none;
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
  if (auto peer = peer_channel_id(named, call.caller.user().uid); !peer.empty())
    named.id = std::move(peer);
  session_identity who;
  who.device_flag = call.caller.user().device_flag;
  who.level = call.caller.user().level;
  call.renew_deadline();
  const auto replies = call.expect<veto_verdicts>();
  call.options.veto({{std::move(named), call.caller.user().uid, &item, &who}},
                    replies.reply());
  auto verdicts = co_await replies.one();
  call.renew_deadline();
  if (!verdicts || verdicts->empty())
    co_return veto_verdict{errc::unavailable};
  co_return std::move(verdicts->front());
}

/// A payload from the back end passes the same checks as the user's own.
waiting<std::optional<api_error>>
apply_veto(http_call& call, edit_request& request, const stored_message& x) {
  auto verdict = co_await ask_veto(call, request, x);
  if (verdict.error != errc::none) {
    auto why = rejected_like_send({verdict.error});
    why.reason = verdict.reason;
    co_return why;
  }
  if (!verdict.payload)
    co_return std::nullopt;
  request.payload = *std::move(verdict.payload);
  if (request.payload.empty())
    co_return invalid_request("payload must not be empty");
  if (auto why = objection_to_edit(request, x))
    co_return why;
  co_return objection_to_payload(call, request.payload);
}

/// An edit counts like a message, toward the rate of its channel and for slow
/// mode.
waiting<result<void, api_error>> check_channel_rate(http_call& call,
                                                    const edit_request& x) {
  if (call.options.config->rates.channel_per_second == 0
      && x.channel.type != channel_type::group)
    co_return result<void, api_error>{};
  std::vector<submit_batch> one(1);
  one[0].channel = x.channel;
  one[0].from_uid = call.caller.user().uid;
  one[0].charge_only = true;
  // A retry has the same name, which is not the number of any message.
  const auto name = std::make_shared<const std::string>(
    '\xff' + std::to_string(x.id) + ' ' + std::to_string(x.expected_version)
    + ' ' + x.request_id);
  one[0].frames = {name, nullptr, 0};
  one[0].items.emplace_back().client_msg_no = *name;
  const auto outcomes = co_await call.submit_all(std::move(one), no_traces());
  const auto& res = outcomes.front();
  if (res.verdict == errc::none)
    co_return result<void, api_error>{};
  auto why = rejected_like_send({res.verdict, res.cause});
  why.wait_ms = res.wait_ms;
  co_return why;
}

/// Rejects an edit whose old or new payload is a press. A product can have its
/// own field `choice`, so a parent that has never been a card allows the edit.
/// Of a parent that is gone, that is not known.
waiting<std::optional<api_error>>
objection_to_press(http_call& call, const edit_request& request,
                   const stored_message& x) {
  const std::array links{x.body.reply, reply_in(request.payload).link};
  for (const auto& link : links) {
    if (link.choice == 0)
      continue;
    press_query query{request.channel, link.parent_id, call.caller.user().uid,
                      link.choice, x.seq};
    const auto found = co_await check_press(call, std::move(query));
    if (!found)
      co_return message_error_of(found.error());
    if (found->has_value())
      co_return not_allowed("an edit cannot change or make a press on a card");
  }
  co_return std::nullopt;
}

bool shows_present_label(const stored_message& press,
                         const stored_message& card) {
  const auto digests = digests_of_card(card.body);
  return digests
         && shows_label(card_state::of(*digests, 0, 0), press.body.reply.choice,
                        press.body.details, false);
}

/// The back end may not have a recalled press yet, and no other press can take
/// its place. An administrator can remove another user's press with a text that
/// is no label of the card, because that text can be abuse.
waiting<result<void, api_error>>
need_no_press(http_call& call, const channel_key& channel,
              const std::vector<stored_message>& all) {
  for (const auto& x : all) {
    const auto found = co_await check_stored_press(call, channel, x, false);
    if (!found)
      co_return message_error_of(found.error());
    const auto& press = *found;
    if (!press || !is_valid(press->verdict))
      continue;
    if (x.body.from_uid == call.caller.user().uid
        || (press->counts && shows_present_label(x, press->card)))
      co_return not_allowed("a press on a card cannot be recalled");
  }
  co_return result<void, api_error>{};
}

} // namespace

waiting<result<void, api_error>> check_user_edit(http_call& call,
                                                 edit_request& request,
                                                 const stored_message& x) {
  if (auto why = objection_to_change(call, x))
    co_return *std::move(why);
  if (auto why = objection_to_replacing(call, x.body.payload))
    co_return *std::move(why);
  std::vector<std::uint64_t> seqs(1, x.seq);
  CO_TRY(co_await need_no_back_end_pin(call, request.channel, std::move(seqs)));
  if (auto why = objection_to_payload(call, request.payload))
    co_return *std::move(why);
  if (auto text = moderation::without_listed_quotes(
        call.options.config->moderation,
        moderation::current(call.options.words).get(), request.payload))
    request.payload = *std::move(text);
  if (auto why
      = co_await objection_to_content(call, request.channel, request.payload))
    co_return *std::move(why);
  if (auto why = co_await objection_to_press(call, request, x))
    co_return *std::move(why);
  // The edits of a banned user must not reach the veto.
  auto e = co_await rule_on_bans(call, call.caller.user().uid);
  if (e == errc::none)
    e = {co_await check_send_rates(call)};
  if (e == errc::none && call.options.veto)
    if (auto why = co_await apply_veto(call, request, x))
      co_return *std::move(why);
  if (e != errc::none)
    co_return rejected_like_send(e);
  co_return co_await check_channel_rate(call, request);
}

waiting<result<void, api_error>> restrict_to_user(http_call& call,
                                                  delete_request& request) {
  const auto found = co_await find_visible(call, request.wanted);
  if (!found)
    co_return found.error() == errc::too_large
      ? invalid_request("one call recalls at most 100 messages")
      : message_error_of(found.error());
  CO_TRY(co_await need_no_press(call, request.wanted.channel, *found));
  request.from_uid = call.caller.user().uid;
  request.wanted.ids.clear();
  request.wanted.seqs.clear();
  std::optional<api_error> why;
  auto has_foreign = false;
  for (const auto& x : *found) {
    if (!why)
      why = objection_to_change(call, x);
    has_foreign = has_foreign || x.body.from_uid != request.from_uid;
    request.wanted.seqs.push_back(x.seq);
  }
  if (!why)
    co_return co_await need_no_back_end_pin(call, request.wanted.channel,
                                            request.wanted.seqs);
  // The owner and the administrators of a group recall any message.
  auto moderates = co_await need_right(call, policy::action::recall_any);
  if (moderates)
    request.from_uid.clear();
  else if (moderates.error().status != 403)
    co_return moderates.error();
  // Below /demo/, the deletion itself rejects the message of another sender.
  else if (call.dialect != api_dialect::demo || !has_foreign)
    co_return *std::move(why);
  co_return result<void, api_error>{};
}

} // namespace jindou::actors::http
