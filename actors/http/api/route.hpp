#pragma once

#include "actors/http/api/guards/user_rule.hpp"
#include "actors/http/api/http_call.hpp"

#include <optional>
#include <span>
#include <string_view>

namespace jindou::actors::http {

using api_result = result<http_answer, api_error>;

/// Answers one call.
using http_handler = waiting<api_result> (*)(http_call&);

/// A handler that `steps` has made, so it enforces `http_call::action`.
struct checked_handler {
  http_handler run;
};

/// Answers a call that reads no stored data and cannot fail.
using plain_handler = http_answer (*)(const http_context&);

/// Holds any kind of handler.
struct any_handler {
  // NOLINTNEXTLINE(google-explicit-constructor): rows name a function
  constexpr any_handler(http_handler x) : with_caller(x) {
    // nop
  }

  // NOLINTNEXTLINE(google-explicit-constructor): rows name a function
  constexpr any_handler(checked_handler x)
      : with_caller(x.run), is_checked(true) {
    // nop
  }

  // NOLINTNEXTLINE(google-explicit-constructor): rows name a function
  constexpr any_handler(plain_handler x) : plain(x) {
    // nop
  }

  http_handler with_caller = nullptr;
  plain_handler plain = nullptr;
  bool is_checked = false;
};

/// Returns the response for an `errc` that a handler has passed on.
using failure_table = api_error (*)(const http_call&, errc);

/// The table of a route that names no other: `error_of`, with the node's state.
api_error node_failure(const http_call& call, errc e);

/// The table with `message_error_of`.
api_error message_failure(const http_call& call, errc e);

/// Runs a handler. If that passes an `errc` on, `table` makes the error.
waiting<api_result> run_with_table(http_call& call, http_handler handler,
                                   failure_table table);

/// Who may make a call on the ports of the manager API.
enum class access : unsigned char {
  /// Callers with the manager token, on the API port.
  token,
  /// Everybody, on the API port.
  open,
  /// Callers with the manager token on the API port; everybody on the other.
  monitor,
  /// Everybody, on both ports.
  open_monitor,
  /// Callers with the manager token, on the monitor port. If that port listens
  /// beyond loopback, `http.manager-token-on` cannot turn this check off.
  operation,
};

/// The one declaration of a call. The routing of both APIs, the checks for
/// users and the OpenAPI description of the client API follow from it. Begin a
/// row with `get`, `read` or `write`. It is then only for the manager.
struct route {
  std::string_view method;
  /// `{name}` stands for one segment.
  std::string_view path;
  any_handler handler;
  /// True if the call changes stored data.
  bool writes = false;
  access who = access::token;
  error_form errors = error_form::v2;
  /// True if the manager gets the header `X-WK-Content-Epoch`. Users always do.
  bool has_epoch = false;
  /// True if the read rule must check the user `login_uid`.
  bool names_reader = false;
  /// True if it writes, but nothing that a move from WuKongIM v2 copies.
  bool runs_during_move = false;
  /// True if a `coded` call takes a body as large as the other calls do.
  bool takes_large_body = false;
  /// True if a guest may make the call, although it names no group to watch.
  bool admits_guests = false;
  /// Has a value if the client API has the call.
  std::optional<user_rule> users = {};
  /// The path and the handler in the client API.
  std::string_view user_path;
  any_handler user_handler;
  /// The errors of `handler` and of `user_handler`.
  failure_table table = node_failure;
  failure_table user_table = node_failure;

  static constexpr route of(std::string_view method, std::string_view at,
                            any_handler by) {
    return {.method = method,
            .path = at,
            .handler = by,
            .user_path = at,
            .user_handler = by};
  }

  static constexpr route get(std::string_view at, any_handler by) {
    return of("GET", at, by);
  }

  /// A POST that changes nothing.
  static constexpr route read(std::string_view at, any_handler by) {
    return of("POST", at, by);
  }

  static constexpr route write(std::string_view at, checked_handler by) {
    return read(at, by).with(&route::writes, true);
  }

  /// Returns a copy with one other member. The following functions use it.
  template <class Member, class Value>
  constexpr route with(Member route::* member, Value value) const {
    auto res = *this;
    res.*member = Member{value};
    return res;
  }

  /// Adds the call to the client API, for the users whom the policy allows
  /// `what`, and with only these fields.
  constexpr route for_users(policy::action what,
                            std::span<const user_field> fields = {}) const {
    JINDOU_ASSERT(what <= policy::action::read || handler.is_checked);
    return with(&route::users, user_rule{what, fields});
  }

  constexpr route at_user_path(std::string_view x) const {
    return with(&route::user_path, x);
  }

  constexpr route with_user_handler(checked_handler x) const {
    return with(&route::user_handler, x);
  }

  /// Sets the table of errors for the manager and for users.
  constexpr route failures(failure_table x) const {
    return with(&route::table, x).user_failures(x);
  }

  constexpr route user_failures(failure_table x) const {
    return with(&route::user_table, x);
  }

  /// Only a `plain_handler` can run without a caller.
  constexpr route open_to(access x) const {
    JINDOU_ASSERT(x == access::operation || handler.plain != nullptr);
    return with(&route::who, x);
  }

  constexpr route coded() const {
    return with(&route::errors, error_form::coded);
  }

  constexpr route with_epoch() const {
    return with(&route::has_epoch, true);
  }

  constexpr route with_reader() const {
    return with(&route::names_reader, true);
  }

  constexpr route with_large_body() const {
    return with(&route::takes_large_body, true);
  }

  constexpr route also_for_guests() const {
    return with(&route::admits_guests, true);
  }

  constexpr route also_during_move() const {
    return with(&route::runs_during_move, true);
  }

  waiting<api_result> run(http_call& call) const {
    return run_with_table(call, handler.with_caller, table);
  }

  /// Runs the handler for a user who may read `chat`, if the call names one.
  waiting<api_result>
  run_for_user(http_call& call, const std::optional<channel_key>& chat) const {
    call.attempt(users.value().action, call.caller.user().uid,
                 chat.value_or(channel_key{}));
    return run_with_table(call, user_handler.with_caller, user_table);
  }
};

} // namespace jindou::actors::http
