#include "actors/chat/polls/api/shown_polls.hpp"
#include "actors/chat/reactions/api/feedback_calls.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/http/api/routes.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/polls/poll.hpp"

#include <string>
#include <utility>
#include <vector>

// The endpoints that vote, close a poll and list its voters.

namespace jindou::actors::http {

namespace {

api_error no_such_poll() {
  return {404, "poll_not_found", "the message is no poll"};
}

api_error poll_is_anonymous() {
  return not_allowed("the poll is anonymous");
}

struct found_poll {
  std::string author;
  keyed::poll_row row;
};

prepared<found_poll> find_poll(http_call& call, feedback_target wanted,
                               std::string for_uid = {}) {
  CO_TRY(message,
         co_await find_feedback_target(call, wanted, std::move(for_uid)));
  CO_TRY(row, co_await call.find<keyed::poll_row>(wanted.channel, message.seq));
  if (!row)
    co_return no_such_poll();
  co_return found_poll{std::string{message.body.from_uid}, std::move(*row)};
}

api_error poll_failure(const http_call& call, errc e) {
  if (e == errc::version_conflict)
    return {409, "poll_closed", "the poll is closed"};
  return has_node_detail(e) ? error_of(e, call.options.node)
                            : message_error_of(e);
}

/// Proposes a command, and responds with the totals after it.
template <class Command>
json_response change_poll(http_call& call, Command x) {
  x.by_user = call.caller.is_user();
  const auto done = co_await call.apply(data_owner::channel(x.channel), x);
  if (!done)
    co_return poll_failure(call, done.error());
  std::vector<message_seq> seqs{x.seq};
  CO_TRY(now, co_await read_polls(call, x.channel, std::move(seqs)));
  if (now.empty())
    co_return message_error_of(errc::not_found);
  co_return json_object{}
    .number("status", 200)
    .json("poll", now.begin()->second)
    .end();
}

// -- /poll/vote ---------------------------------------------------------------

struct vote_request {
  std::string uid;
  feedback_target target;
  poll_choice choice = 0;
};

vote_request parse_vote(json_fields& x) {
  vote_request res{needed_user(x, "login_uid"), read_feedback_target(x)};
  const auto given = x.json("options", SIZE_MAX);
  x.refuse_if(given.empty() || given == "null",
              "options must be given. An empty list takes the vote back");
  for (const auto one : x.numbers("options", 0, poll_terms::options_max - 1))
    res.choice |= static_cast<poll_choice>(1U << one);
  return res;
}

prepared<command::vote_put> check_vote(http_call& call, vote_request request) {
  // The back end can remove the vote of a user who has lost all rights.
  auto for_uid = request.choice != 0 ? request.uid : std::string{};
  CO_TRY(poll, co_await find_poll(call, request.target, for_uid));
  const auto& x = poll.row;
  // The change of the totals would show which vote it has replaced.
  if (x.terms.anonymous && call.caller.is_manager())
    co_return poll_is_anonymous();
  if (!offers(x.terms, request.choice))
    co_return invalid_request(
      "options must name options of the poll, and only one unless it has "
      "multiple choice");
  co_return command::vote_put{x.channel, x.seq, request.uid, request.choice};
}

// -- /poll/close --------------------------------------------------------------

prepared<command::poll_close> check_close(http_call& call,
                                          feedback_target wanted) {
  CO_TRY(poll, co_await find_poll(call, std::move(wanted)));
  if (call.caller.is_user() && poll.author != call.caller.user().uid)
    call.action = policy::action::recall_any;
  co_return command::poll_close{poll.row.channel, poll.row.seq};
}

// -- /poll/voters -------------------------------------------------------------

std::string voter_json(const keyed::vote_row& x) {
  return json_object{}
    .text("uid", x.uid)
    .json("options", choice_json(x.choice))
    .end();
}

json_response list_voters(http_call& call, feedback_list_request request) {
  CO_TRY(poll, co_await find_poll(call, request.target));
  const auto& x = poll.row;
  if (x.terms.anonymous)
    co_return poll_is_anonymous();
  auto all = keyed::rows_with<keyed::vote_row>(x.channel, x.seq);
  co_return co_await list_feedback(call, std::move(request), std::move(all),
                                   "voters", voter_json);
}

} // namespace

std::span<const route> poll_routes() {
  static constexpr user_field vote_fields[]{
    {"channel_id"},
    {"channel_type"},
    {"message_id"},
    {"options", poll_terms::options_max}};
  static constexpr user_field close_fields[]{
    {"channel_id"}, {"channel_type"}, {"message_id"}};
  static constexpr route rows[]{
    route::write(
      "/poll/vote",
      prepared_steps<parse_vote, check_vote, change_poll<command::vote_put>>)
      .coded()
      .for_users(policy::action::react, vote_fields)
      .failures(message_failure),
    route::write("/poll/close",
                 prepared_steps<read_feedback_target, check_close,
                                change_poll<command::poll_close>>)
      .coded()
      .with_reader()
      .for_users(policy::action::react, close_fields)
      .failures(message_failure),
    route::read("/poll/voters", steps<parse_feedback_list, list_voters>)
      .coded()
      .with_reader()
      .for_users(policy::action::watch, feedback_list_fields)
      .failures(message_failure),
  };
  return rows;
}

} // namespace jindou::actors::http
