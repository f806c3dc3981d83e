#pragma once

#include "actors/http/api/guards/policy_check.hpp"
#include "actors/http/api/route.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"

#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>

// Avoids a crash of GCC 16 (cmake/toolchain.cmake).
#ifndef __clang__
#pragma GCC system_header
#endif

/// Makes the handler of a call from a parser, an action and a writer.
namespace jindou::actors::http {

/// The result of an action that returns the JSON of its response.
using json_response = waiting<result<std::string, api_error>>;

/// True if the node can say more about this error, such as the missing space.
constexpr bool has_node_detail(errc e) {
  return e == errc::unavailable || e == errc::disk_full;
}

/// Like `error_of(e)`. If the node takes no writes, the detail says why.
api_error error_of(errc e, const node_functions& node);

/// The parser of a call that takes nothing.
result<std::monostate, api_error> parse_nothing(std::string_view query);

/// The coroutine of `steps`. Rows whose types are the same share it.
template <class Request, class Action, class Answer>
waiting<api_result> run_steps(http_call& call,
                              result<Request, api_error> request, Action action,
                              Answer answer) {
  CO_TRY(request);
  if (call.action > policy::action::read)
    CO_TRY(co_await need_right(call, call.action));
  auto outcome = co_await action(call, std::move(*request));
  CO_TRY(outcome);
  // The change is stored, so the table of the route does not apply.
  if (call.has_changes())
    if (auto everywhere = co_await call.wait_until_visible(); !everywhere)
      co_return error_of(everywhere.error(), call.options.node);
  if constexpr (std::is_invocable_v<Answer>)
    co_return http_answer{200, answer()};
  else if constexpr (!std::is_null_pointer_v<Answer>)
    co_return http_answer{200, answer(std::move(*outcome))};
  else if constexpr (std::is_same_v<decltype(*outcome), http_answer&>)
    co_return std::move(*outcome);
  else
    co_return http_answer{200, std::move(*outcome)};
}

/// The result of the step `Prepare`.
template <class Request>
using prepared = waiting<result<Request, api_error>>;

/// The same with the step `Prepare`.
template <class Request, class Prepare, class Action>
waiting<api_result> run_prepared(http_call& call,
                                 result<Request, api_error> request,
                                 Prepare prepare, Action action) {
  CO_TRY(request);
  auto ready = co_await prepare(call, std::move(*request));
  co_return co_await run_steps(call, std::move(ready), action, nullptr);
}

/// The HTTP thread parses a body of this size in at most about 25 ms.
constexpr std::size_t small_body_bytes_max = 512 << 10;

/// The rest of a handler whose body has been parsed.
using parsed_call = std::function<waiting<api_result>(http_call&)>;

/// Parses a large body on the side thread, so that other requests need not
/// wait. Then it runs the rest of the handler.
waiting<api_result> parse_aside(http_call& call,
                                parsed_call (*parse)(std::string_view));

/// Parses the request, and runs the other steps.
template <auto Parse, auto Prepare, auto Action, auto Answer>
waiting<api_result> parse_and_run(http_call& call) {
  static constexpr auto run = [](http_call& x, auto request) {
    if constexpr (std::is_null_pointer_v<decltype(Prepare)>)
      return run_steps(x, std::move(request), Action, Answer);
    else
      return run_prepared(x, std::move(request), Prepare, Action);
  };
  if constexpr (std::is_invocable_v<decltype(Parse), json_fields&>) {
    if (!call.fields && call.request.body.size() <= small_body_bytes_max)
      call.fields.emplace(call.request.body);
    if (auto fields = std::exchange(call.fields, {}))
      return run(call, parse_fields(Parse, *fields));
    return parse_aside(call, [](std::string_view body) -> parsed_call {
      return [request = parse_body(Parse, body)](http_call& x) mutable {
        return run(x, std::move(request));
      };
    });
  } else {
    return run(call, Parse(call.request.query));
  }
}

/// The handler of a call. The policy decides between `Parse` and `Action`. The
/// call has the same response at every node of a cluster, and its changes are
/// visible on all nodes before its status 200.
/// Shape: `Request Parse(json_fields& body)`, or
/// `result<Request, api_error> Parse(std::string_view query)`.
/// `waiting<result<Outcome>> Action(http_call&, Request)`, whose error can also
/// be an `api_error`. `std::string Answer(Outcome)` returns the JSON of the
/// response. Without it, the outcome is that JSON or the whole `http_answer`.
template <auto Parse, auto Action, auto Answer = nullptr>
constexpr checked_handler steps{parse_and_run<Parse, nullptr, Action, Answer>};

/// Like `steps`, with a step before the policy. It finds the errors that come
/// first, such as a missing message, and stores nothing. It can also change
/// `http_call::action`, if that depends on the request.
/// Shape: `prepared<Next> Prepare(http_call&, Request)`. `Action` takes `Next`.
template <auto Parse, auto Prepare, auto Action>
constexpr checked_handler prepared_steps{
  parse_and_run<Parse, Prepare, Action, nullptr>};

// -- writers that many calls share --------------------------------------------

/// Returns `{"status":200}`.
std::string ok_json();

/// Returns `{"status":200,"data":...}`.
std::string ok_with(const std::string& json);

/// Returns `["uid",...]`.
std::string uids_json(const std::vector<list_member>& members);

} // namespace jindou::actors::http
