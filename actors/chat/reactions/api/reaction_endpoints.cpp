#include "actors/chat/history/api/message_json.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/chat/reactions/api/feedback_calls.hpp"
#include "actors/chat/reactions/api/reaction_requests.hpp"
#include "actors/chat/users/api/blocks/blocked_users.hpp"
#include "actors/http/api/guards/content_rules.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/polls/poll.hpp"
#include "messages/chat/reactions/emoji.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"
#include "messages/metrics/counter.hpp"

#include <string>
#include <utility>
#include <vector>

// The endpoints that set a reaction, and that read reactions and their feed.

namespace jindou::actors::http {

namespace {

prepared<command::reaction_put> find_reacted(http_call& call,
                                             command::reaction_put x) {
  // The back end can remove the reaction of a user who has lost all rights.
  auto for_uid = x.emoji.empty() ? std::string{} : x.uid;
  const feedback_target wanted{x.channel, x.message_id};
  CO_TRY(found, co_await find_feedback_target(call, wanted, for_uid));
  x.seq = found.seq;
  if (call.caller.is_manager())
    co_return x;
  if (x.uid != call.caller.user().uid)
    call.action = policy::action::recall_any;
  else if (call.options.config->moderation.emoji_only && !x.emoji.empty()
           && !is_one_emoji(x.emoji))
    co_return invalid_request("field emoji must be one emoji");
  co_return x;
}

api_error reaction_failure(http_call& call, errc e) {
  if (e == errc::too_large) {
    call.options.counters->add(counter::reactions_rejected);
    return {409, "limit_reached",
            "the message takes no more reactions. Until `upgrade finalize`, "
            "the limit is 1000"};
  }
  return has_node_detail(e) ? error_of(e, call.options.node)
                            : message_error_of(e);
}

json_response set_reaction(http_call& call, command::reaction_put x) {
  if (auto why = objection_to_words(call, x.emoji))
    co_return *std::move(why);
  x.by_user = call.caller.is_user();
  const auto owner = data_owner::channel(x.channel);
  const auto done = co_await call.apply(owner, std::move(x));
  if (!done)
    co_return reaction_failure(call, done.error());
  if (!done->duplicate)
    call.options.counters->add(counter::reactions_changed);
  co_return json_object{}
    .number("status", 200)
    .number("seq", done->changed)
    .end();
}

/// Each row names its channel, because the mobile SDKs store the rows as they
/// are. A one-to-one chat is named after the reader's peer.
std::string reaction_feed_json(const reaction_sync_request& request,
                               const std::vector<keyed::reaction_row>& rows) {
  auto named = request.channel;
  if (auto peer = peer_channel_id(named, request.login_uid); !peer.empty())
    named.id = std::move(peer);
  return json_array(rows, [&named](const keyed::reaction_row& x) {
    return channel_json(named).members_of(reaction_json(x)).end();
  });
}

/// The read rule is checked last, so the page has nothing from after a removal.
json_response sync_reactions(http_call& call, reaction_sync_request request) {
  if (is_foreign_chat(request.channel))
    co_return not_accessible();
  CO_TRY(hidden, co_await hidden_up_to(call, request.channel));
  fetch_reaction_feed query{
    request.channel,  request.after, request.limit, hidden, {},
    request.login_uid};
  CO_TRY(page, co_await call.read(std::move(query)));
  auto done = co_await omit_blocked(call, page.rows);
  if (done && !request.login_uid.empty())
    done = co_await need_watch_access(call, request.login_uid, request.channel);
  CO_TRY(done);
  json_object res;
  res.json("reactions", reaction_feed_json(request, page.rows));
  if (!page.totals.empty())
    res.array("counts", page.totals, listed_totals_json);
  if (!page.polls.empty())
    res.array("polls", page.polls, listed_poll_json);
  co_return res.number("seq", page.passed)
    .number("more", page.passed < page.latest ? 1 : 0)
    .number("reset", request.after > page.latest ? 1 : 0)
    .end();
}

json_response list_reactions(http_call& call, feedback_list_request request) {
  CO_TRY(message, co_await find_feedback_target(call, request.target));
  auto all = keyed::rows_with<keyed::reaction_row>(request.target.channel,
                                                   message.seq, false);
  co_return co_await list_feedback(call, std::move(request), std::move(all),
                                   "reactions", reaction_json);
}

} // namespace

std::span<const route> reaction_routes() {
  static constexpr user_field reaction_fields[]{{"channel_id"},
                                                {"channel_type"},
                                                {"message_id"},
                                                {"emoji"},
                                                {"member_uid"}};
  static constexpr user_field reaction_feed_fields[]{
    {"channel_id"}, {"channel_type"}, {"seq"}, {"limit", 100}};
  static constexpr route rows[]{
    route::write("/reaction/set",
                 prepared_steps<parse_reaction, find_reacted, set_reaction>)
      .coded()
      .for_users(policy::action::react, reaction_fields)
      .failures(message_failure),
    route::read("/reaction/sync", steps<parse_reaction_sync, sync_reactions>)
      .coded()
      .with_epoch()
      .for_users(policy::action::watch, reaction_feed_fields)
      .failures(message_failure),
    route::read("/reaction/list", steps<parse_feedback_list, list_reactions>)
      .coded()
      .with_reader()
      .for_users(policy::action::watch, feedback_list_fields)
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
