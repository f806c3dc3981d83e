#include "actors/chat/history/api/send_actions.hpp"

#include "actors/chat/history/api/outgoing.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/chat/polls/api/poll_checks.hpp"
#include "actors/chat/streams/api/event_owner.hpp"
#include "actors/chat/threads/api/card_checks.hpp"
#include "actors/http/api/guards/before_send.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/json/sorted_json.hpp"
#include "actors/http/api/v3/sender_checks.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/dialects.hpp"
#include "messages/raft/cache_validity.hpp"
#include "messages/wire/reason.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Messages of one wave of /message/sendbatch.
constexpr std::size_t submit_wave_max = 256;

/// What v2 does not report: it has answered before it asks who may write.
bool is_refusal(errc e) {
  return e >= errc::banned && e <= errc::not_subscribed;
}

bool reports_refusals(const http_call& call, const send_request& request) {
  return request.once
         || !has_rule(*call.options.config, dialect_rule::send_hides_refusals);
}

bool has_failed(errc verdict, bool with_refusals) {
  return verdict != errc::none && (with_refusals || !is_refusal(verdict));
}

/// Returns the error for a message that the policy has rejected.
std::optional<api_error> error_of_rejection(errc verdict) {
  if (verdict == errc::send_banned)
    return api_error{403, "send_banned",
                     "the channel or the sender has a send ban"};
  if (verdict == errc::banned)
    return api_error{403, "channel_banned", "the channel is banned"};
  if (verdict == errc::disbanded)
    return api_error{403, "channel_disbanded", "the channel is disbanded"};
  if (verdict == errc::not_found)
    return api_error{404, "channel_not_found", "the group does not exist"};
  if (is_refusal(verdict) || verdict == errc::frozen)
    return not_allowed("the user may not send this: "
                       + std::string{to_string(verdict)});
  return std::nullopt;
}

result<void, api_error> check_content(const http_call& call,
                                      const send_request& request) {
  const auto card = check_pressers(request.payload);
  return card ? check_poll(call, request) : card;
}

/// A payload from `msg.before_send` passes the same checks as that of the
/// request.
waiting<void> ask_about(http_call& call, const send_request& request,
                        std::vector<submit_batch>& all) {
  return ask_before_send(call, all, [&](std::string_view payload) {
    auto changed = request;
    changed.payload = payload;
    return static_cast<bool>(check_content(call, changed));
  });
}

/// The form of v2 has no code, which the back end needs for a rejection.
api_error with_code(http_call& call, api_error x) {
  if (call.errors == error_form::v2)
    call.errors = error_form::coded;
  return x;
}

/// Returns the error for a message that `msg.before_send` has rejected.
api_error error_of_veto(const submit_outcome& x) {
  auto res = not_allowed("msg.before_send has rejected the message");
  res.reason = x.veto_reason != 0
                 ? x.veto_reason
                 : static_cast<std::uint8_t>(wire::reason_of(x.verdict));
  return res;
}

/// Lets a retry spell its payload differently.
void add_sorted_checksum(send_request& to) {
  if (!to.once)
    return;
  if (const auto sorted = sorted_json(to.payload); sorted != to.payload)
    to.sorted_checksum = command::payload_checksum(sorted);
}

/// The back end's hook gets only the messages that the policy allows.
waiting<std::vector<submit_outcome>>
submit_checked(http_call& call, const send_request& request,
               std::vector<submit_batch> all) {
  co_await check_sender(call, request, all);
  if (call.options.before_send)
    co_await ask_about(call, request, all);
  co_return co_await call.submit_all(std::move(all), call.options.traces);
}

// -- one message --------------------------------------------------------------

/// A closed channel rejects a message before the duplicate check. Returns the
/// id of an earlier attempt that it has stored, or `why`.
waiting<result<message_id, api_error>>
find_first_attempt(http_call& call, const send_request& request,
                   api_error why) {
  // The first attempt can have been replaced, or have lost a quote since.
  const auto checksum = request.sorted_checksum != 0
                          ? request.sorted_checksum
                          : command::payload_checksum(request.payload);
  message_filter is_same = [&request, checksum](const stored_message& x) {
    return x.body.from_uid == request.from_uid
           && (x.version != 0 || x.body.sent_checksum == checksum
               || is_same_json(without_quotes(x.body.payload, all_quotes),
                               without_quotes(request.payload, all_quotes)));
  };
  call.renew_deadline();
  result<message_id> id = message_id{0};
  if (request.once)
    id = co_await find_id_by_number(call, submit_of(request).channel,
                                    request.client_msg_no, std::move(is_same));
  CO_TRY(id);
  if (*id != 0)
    co_return *id;
  co_return with_code(call, std::move(why));
}

/// As in v2, a message to a list has no number and no id for its sender.
bool is_anonymous(const send_request& x) {
  return !x.subscribers.empty() && !x.once;
}

void add_number(const http_call& call, send_request& to) {
  const auto keeps_number
    = has_rule(*call.options.config, dialect_rule::back_end_sends_once);
  if (keeps_number && !to.client_msg_no.empty() && !to.flags.no_persist)
    to.once = true;
  if (to.client_msg_no.empty() || (is_anonymous(to) && !keeps_number))
    to.client_msg_no = random_number_text();
}

// -- many messages ------------------------------------------------------------

/// What /message/sendbatch has done for each receiver.
class batch_report {
public:
  batch_report(const send_request& request, bool with_refusals)
      : request_(request), with_refusals_(with_refusals) {
    // nop
  }

  void add_failure(std::string uid, std::string reason, error_outcome outcome) {
    failed_.push_back({std::move(uid), std::move(reason), outcome});
  }

  void add(const std::string& uid, const submit_outcome& x) {
    const auto e = x.verdict;
    if (has_failed(e, with_refusals_))
      add_failure(uid, std::string{to_string(e)},
                  error_outcome_of(error_of(e), !was_not_admitted(e)));
    else if (request_.once)
      sent_.push_back({uid, x.message_id});
  }

  std::string json() const {
    json_object res;
    res.array("fail_uids", failed_, [](auto& x) { return json_text(x.uid); })
      .array("reason", failed_, [](auto& x) { return json_text(x.reason); });
    if (!request_.once)
      return res.end();
    res.array("outcomes", failed_,
              [](auto& x) { return json_text(to_string(x.outcome)); });
    return res.array("messages", sent_, sent_json).end();
  }

private:
  struct failed_receiver {
    std::string uid;
    std::string reason;
    error_outcome outcome;
  };

  struct sent_message {
    std::string uid;
    message_id id;
  };

  static std::string sent_json(const sent_message& x) {
    json_object res;
    add_message_id(res.text("uid", x.uid), x.id, id_form::number);
    return res.end();
  }

  const send_request& request_;
  bool with_refusals_;
  std::vector<failed_receiver> failed_;
  std::vector<sent_message> sent_;
};

std::vector<submit_batch> wave_of(const send_request& request,
                                  std::span<const std::string> uids) {
  std::vector<submit_batch> out;
  for (const auto& uid : uids)
    out.push_back(
      submit_to(request, uid,
                request.once ? request.client_msg_no : random_number_text()));
  return out;
}

} // namespace

waiting<result<submit_outcome, api_error>>
submit_message(http_call& call, send_request& request) {
  CO_TRY(check_content(call, request));
  add_number(call, request);
  add_sorted_checksum(request);
  std::vector<submit_batch> one;
  one.push_back(submit_of(request));
  auto channel = one.front().channel;
  const auto outcomes = co_await submit_checked(call, request, std::move(one));
  const auto& got = outcomes.front();
  if ((request.setting & wire::setting::stream) == 0
      || !request.subscribers.empty()
      || has_failed(got.verdict, reports_refusals(call, request)))
    co_return got;
  stream_origin origin{std::move(channel), request.from_uid, got.message_id};
  call.renew_deadline();
  if (!co_await keep_origin(call, request.client_msg_no, origin,
                            request.flags.no_persist))
    co_return error_of(errc::unknown); // no refusal: the message stands
  co_return got;
}

std::string sent_response(const send_request& request, message_id id) {
  if (is_anonymous(request))
    return ok_json();
  json_object sent;
  add_message_id(sent, id, id_form::number);
  return ok_with(sent.text("client_msg_no", request.client_msg_no).end());
}

json_response send_message(http_call& call, send_request request) {
  CO_TRY(got, co_await submit_message(call, request));
  if (!has_failed(got.verdict, reports_refusals(call, request)))
    co_return sent_response(request, got.message_id);
  if (got.verdict == errc::vetoed)
    co_return with_code(call, error_of_veto(got));
  auto why = error_of_rejection(got.verdict);
  if (!why)
    co_return error_of(got.verdict, call.options.node);
  CO_TRY(id, co_await find_first_attempt(call, request, *std::move(why)));
  co_return sent_response(request, id);
}

json_response send_to_each(http_call& call, send_request request) {
  CO_TRY(check_content(call, request));
  add_sorted_checksum(request);
  batch_report report{request, reports_refusals(call, request)};
  std::vector<std::string> uids;
  for (auto& uid : std::exchange(request.subscribers, {})) {
    if (has_special_characters(uid))
      report.add_failure(uid, "the uid must not contain @, # or &",
                         error_outcome::final);
    else
      uids.push_back(std::move(uid));
  }
  std::span<const std::string> left{uids};
  auto stuck = false;
  call.adds_only_messages();
  // A wave must not outlast the write deadline, also with a slow back end.
  const auto most
    = call.options.before_send ? veto_requests_max : submit_wave_max;
  while (!left.empty() && !stuck) {
    auto wave = left.first(std::min(most, left.size()));
    left = left.subspan(wave.size());
    auto batches = wave_of(request, wave);
    call.renew_deadline();
    auto outcomes = co_await submit_checked(call, request, std::move(batches));
    stuck = boot_clock_ms() >= call.writes_until();
    for (std::size_t i = 0; i < wave.size(); ++i) {
      report.add(wave[i], outcomes[i]);
      stuck = stuck || outcomes[i].verdict == errc::unknown;
    }
  }
  for (const auto& uid : left)
    report.add_failure(uid, "not tried", error_outcome::not_done);
  co_return report.json();
}

} // namespace jindou::actors::http
