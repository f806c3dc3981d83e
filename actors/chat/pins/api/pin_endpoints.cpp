#include "actors/chat/groups/api/social_actions.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/history/api/message_details.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/pins/api/back_end_pins.hpp"
#include "actors/chat/pins/api/pin_requests.hpp"
#include "actors/http/api/render_aside.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <functional>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

// The endpoints that pin a message and that list the pinned ones.

namespace jindou::actors::http {

namespace {

using keyed::pin_row;

/// Fills in the rest of the command.
prepared<command::pin_put> find_pinned(http_call& call, command::pin_put x) {
  if (is_foreign_chat(x.channel))
    co_return not_accessible();
  const message_query wanted{.channel = x.channel, .ids = {x.message_id}};
  CO_TRY(found, co_await find_visible(call, wanted));
  if (found.empty())
    co_return message_error_of(errc::not_found);
  CO_TRY(hidden, co_await hidden_up_to(call, x.channel));
  x.seq = found.front().seq;
  x.uid = acting_user(call);
  // The back end can unpin every message, so its pin replaces none.
  x.hidden_to = call.caller.is_user() ? hidden : 0;
  if (call.caller.is_user() && !x.pinned)
    call.action = policy::action::unpin;
  co_return x;
}

api_error pin_failure(http_call& call, errc e) {
  if (e == errc::too_large) {
    call.options.counters->add(counter::pins_rejected);
    return {409, "limit_reached",
            "a chat has at most 20 pinned messages. Unpin another one"};
  }
  if (e == errc::vetoed)
    return pinned_by_back_end();
  return e == errc::not_found ? message_error_of(e) : social_failure(call, e);
}

json_response set_pin(http_call& call, command::pin_put x) {
  // The command checks this again.
  if (call.action == policy::action::unpin) {
    std::vector<std::uint64_t> seqs(1, x.seq);
    CO_TRY(co_await need_no_back_end_pin(call, x.channel, std::move(seqs)));
  }
  const auto owner = data_owner::channel(x.channel);
  const auto done = co_await call.apply(owner, std::move(x));
  if (!done)
    co_return pin_failure(call, done.error());
  if (!done->duplicate)
    call.options.counters->add(counter::pins_changed);
  co_return ok_json();
}

/// What the caller may see of a channel's pins.
struct visible_pins {
  std::uint64_t version = 0;
  /// Ascending. The pin of a message that the caller may not see has no element
  /// in `messages`.
  std::vector<pin_row> rows = {};
  std::vector<stored_message> messages = {};
  shown_streams details = {};
};

/// Reads the version first, so that the rows are at least as new.
waiting<result<visible_pins>> read_pin_rows(http_call& call,
                                            const channel_key& channel) {
  using keyed::pin_state_row;
  std::vector<fetch_rows> queries;
  queries.push_back(keyed::query_rows(keyed::row_with<pin_state_row>(channel)));
  queries.push_back(keyed::query_rows(keyed::rows_with<pin_row>(channel)));
  CO_TRY(found, co_await call.read_each(std::move(queries)));
  const auto state = keyed::rows_as<pin_state_row>(std::move(found.front()));
  co_return visible_pins{state.empty() ? 0 : state.front().version,
                         keyed::rows_as<pin_row>(std::move(found.back()))};
}

waiting<result<visible_pins>> read_visible_pins(http_call& call,
                                                const pins_request& request) {
  auto res = co_await read_pin_rows(call, request.channel);
  if (!res || res->rows.empty())
    co_return res;
  message_query wanted{request.channel};
  for (const auto& x : res->rows)
    wanted.seqs.push_back(x.seq);
  CO_TRY(messages, co_await find_visible(call, wanted));
  res->messages = std::move(messages);
  std::ranges::sort(res->messages, {}, &stored_message::seq);
  const wanted_details shown{request.brief};
  CO_TRY(details, co_await prepare_messages(call, request.channel,
                                            res->messages, shown));
  res->details = std::move(details);
  co_return res;
}

/// Hides `pinned_by` if the members are hidden, because it names a member.
waiting<result<void>> hide_pinning_members(http_call& call,
                                           const channel_key& channel,
                                           std::vector<pin_row>& rows) {
  if (rows.empty() || has_two_ends(channel) || !hides_members(call, {}))
    co_return result<void>{};
  const auto uid = acting_user(call);
  CO_TRY(facts, co_await read_member_facts(call, channel, uid));
  if (hides_members(call, facts))
    for (auto& x : rows)
      x.uid = x.uid == uid ? uid : "";
  co_return result<void>{};
}

std::string pins_json(const pins_request& request, const visible_pins& all,
                      bool shows_peer, id_form ids) {
  const auto pin_json = [&](const stored_message& x) {
    const auto& pin = *std::ranges::find(all.rows, x.seq, &pin_row::seq);
    return json_object{}
      .text("pinned_by", pin.uid)
      .number("pinned_at_ms", pin.time)
      .json("message", message_json(request.channel, x, all.details,
                                    shows_peer ? request.login_uid : "", ids))
      .end();
  };
  return json_object{}
    .number("pin_version", all.version)
    .array("pins", std::views::reverse(all.messages), pin_json)
    .end();
}

/// The read rule is checked last, so the list has nothing from after a removal.
json_response list_pins(http_call& call, pins_request request) {
  if (is_foreign_chat(request.channel))
    co_return not_accessible();
  CO_TRY(found, co_await read_visible_pins(call, request));
  auto done = co_await hide_pinning_members(call, request.channel, found.rows);
  if (done && !request.login_uid.empty())
    done = co_await need_watch_access(call, request.login_uid, request.channel);
  CO_TRY(done);
  const auto is_large = is_large_for_user(call, found.messages);
  std::function work{[asked = std::move(request), all = std::move(found),
                      peer = call.shows_peer({}), ids = call.ids()] {
    return pins_json(asked, all, peer, ids);
  }};
  CO_TRY(json, co_await render_by_size(call, is_large, std::move(work)));
  co_return std::move(json);
}

} // namespace

std::span<const route> pin_routes() {
  static constexpr user_field pin_fields[]{
    {"channel_id"}, {"channel_type"}, {"message_id"}, {"pinned"}};
  static constexpr user_field pin_list_fields[]{
    {"channel_id"}, {"channel_type"}, {"preview_bytes"}, {"reactions_max"}};
  static constexpr route rows[]{
    route::write("/message/pin",
                 prepared_steps<parse_pin, find_pinned, set_pin>)
      .coded()
      .with_reader()
      .for_users(policy::action::pin, pin_fields)
      .failures(message_failure),
    route::read("/message/pins", steps<parse_pins, list_pins>)
      .coded()
      .with_epoch()
      .for_users(policy::action::watch, pin_list_fields)
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
