#pragma once

#include "actors/http/api/http_call.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "messages/log/command.hpp"

#include <cstddef>
#include <functional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

namespace jindou::actors::http {

/// Who may call an endpoint.
enum class access : unsigned char {
  /// Whoever has the manager token, on the API port.
  token,
  /// Everybody, on the API port.
  open,
  /// Whoever has the manager token on the API port; everybody on the other.
  monitor,
  /// Everybody, on both ports.
  open_monitor,
  /// Callers with the manager token, on the monitor port. If that port listens
  /// beyond loopback, `http.manager-token-on` cannot turn this check off.
  operation,
};

/// Answers one call.
using http_handler = waiting<http_answer> (*)(http_call&);

/// One endpoint. Most handlers are made by `steps` or `at_once`.
struct route {
  std::string_view method;
  /// `{name}` stands for one segment.
  std::string_view path;
  http_handler handler;
  access who = access::token;
};

/// The rows of each subject, at the end of its `*_endpoints.cpp`.
std::span<const route> channel_routes();
std::span<const route> command_routes();
std::span<const route> connection_routes();
std::span<const route> conversation_routes();
std::span<const route> edit_routes();
std::span<const route> erase_routes();
std::span<const route> event_routes();
std::span<const route> export_routes();
std::span<const route> file_routes();
std::span<const route> import_routes();
std::span<const route> mark_routes();
std::span<const route> message_routes();
std::span<const route> move_routes();
std::span<const route> presence_routes();
std::span<const route> reaction_routes();
std::span<const route> retention_routes();
std::span<const route> search_routes();
std::span<const route> social_routes();
std::span<const route> state_routes();
std::span<const route> system_account_routes();
std::span<const route> text_search_routes();
std::span<const route> token_routes();
std::span<const route> user_routes();

/// All of them.
std::span<const route> routes();

/// Answers all below /demo.
waiting<http_answer> serve_demo(http_call& call);

/// Runs or rejects a call on a node that only receives a move from WuKongIM v2.
waiting<http_answer> answer_during_move(http_handler handler, http_call& call);

/// Many a client and proxy ends paths with a slash.
std::string_view without_last_slash(std::string_view path);

struct conversation_sync_request;

/// The action of /conversation/sync, which the demo page uses, too.
waiting<result<std::string>>
sync_conversations(http_call& call, conversation_sync_request request);

/// Compares without telling by its duration where the texts differ.
bool same_token(std::string_view given, std::string_view wanted);

// -- answers as v2 words them -------------------------------------------------

/// `{"status":200}`.
std::string ok_json();

/// `{"status":200,"data":...}`.
std::string ok_with(const std::string& json);

/// `["uid",...]`.
std::string uids_json(const std::vector<list_member>& members);

/// For an action that writes its answer part by part.
std::string as_written(std::string json);

/// 400 `{"msg":"...","status":400}`, for everything that goes wrong.
http_answer failure(std::string_view text);

/// 400 for a node that could not do it, with what keeps new messages out of the
/// store if that is why.
http_answer failure(errc e, const node_functions& node);

/// The words of that one, for an action that has refusals of its own, too.
bad_request refusal_of(errc e, const node_functions& node);
http_answer failure(const bad_request& why, const node_functions& node);

/// Rejects `action`, such as "deleting a message", in a cluster whose upgrade
/// is not finalized to the level of `command`. The Raft host rejects such a
/// command anyway, so only a call that does other work first needs this check.
result<void, bad_request> need_level_of(const http_call& call,
                                        command::op command,
                                        std::string_view action);

/// 404.
http_answer no_such_page();

// -- handlers -----------------------------------------------------------------

/// The parser of a call that takes nothing.
result<std::monostate, bad_request> parse_nothing(std::string_view query);

/// The coroutine of `steps`; rows whose types are the same share it.
template <class Request, class Action, class Answer>
waiting<http_answer> run_steps(http_call& call,
                               result<Request, bad_request> request,
                               Action action, Answer answer) {
  if (!request)
    co_return failure(request.error().text);
  auto outcome = co_await action(call, std::move(*request));
  if (!outcome)
    co_return failure(outcome.error(), call.options.node);
  if (call.has_changes())
    if (auto everywhere = co_await call.wait_until_visible(); !everywhere)
      co_return failure(everywhere.error(), call.options.node);
  if constexpr (std::is_invocable_v<Answer>)
    co_return http_answer{200, answer()};
  else
    co_return http_answer{200, answer(std::move(*outcome))};
}

/// The HTTP thread parses a body of this size in at most about 25 ms.
constexpr std::size_t small_body_bytes_max = 512 << 10;

/// The rest of a handler whose body has been parsed.
using parsed_call = std::function<waiting<http_answer>(http_call&)>;

/// Parses a large body on the side thread, so that other requests need not
/// wait. Then it runs the rest of the handler.
waiting<http_answer> parse_aside(http_call& call,
                                 parsed_call (*parse)(std::string_view));

/// Calls `Rest` with the call and the `result` of parsing its body.
template <auto Parse, auto Rest>
waiting<http_answer> with_body(http_call& call) {
  if (call.request.body.size() <= small_body_bytes_max)
    return Rest(call, parse_body(Parse, call.request.body));
  return parse_aside(call, [](std::string_view body) -> parsed_call {
    return [request = parse_body(Parse, body)](http_call& x) mutable {
      return Rest(x, std::move(request));
    };
  });
}

/// Runs `run_steps` as the rest of a handler.
template <auto Action, auto Answer>
struct rest_of_steps {
  waiting<http_answer> operator()(http_call& call, auto request) const {
    return run_steps(call, std::move(request), Action, Answer);
  }
};

/// The handler of a call that asks the node. It has the same answer at every
/// node of a cluster, and what it changes is in force on all before its 200.
/// Shape:  `Request Parse(json_fields& body)`, or
///         `result<Request, bad_request> Parse(std::string_view query)`;
///         `waiting<result<Outcome>> Action(http_call&, Request)`, whose
///         error may be a `bad_request`;
///         `std::string Answer(Outcome)`, the JSON of a 200.
/// Errors: all of parser and action reach the caller as a `failure`.
template <auto Parse, auto Action, auto Answer>
waiting<http_answer> steps(http_call& call) {
  if constexpr (std::is_invocable_v<decltype(Parse), json_fields&>)
    return with_body<Parse, rest_of_steps<Action, Answer>{}>(call);
  else
    return run_steps(call, Parse(call.request.query), Action, Answer);
}

/// The coroutine of `at_once`.
waiting<http_answer> ready_answer(http_answer x);

/// The handler of a call that waits for nobody and chooses its status itself.
template <http_answer (*Answer)(const http_call&)>
waiting<http_answer> at_once(http_call& call) {
  return ready_answer(Answer(call));
}

} // namespace jindou::actors::http
