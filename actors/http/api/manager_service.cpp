// The service of the manager API: it finds the row of a request, checks the
// manager token, and runs the call as the manager.

#include "actors/http/api/manager_service.hpp"

#include "actors/basics/log.hpp"
#include "actors/chat/imports/api/move_gate.hpp"
#include "actors/http/api/console/console_service.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/demo/demo_service.hpp"
#include "actors/http/api/guards/login_uid_rule.hpp"
#include "actors/http/api/guards/tokenless_guard.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/api/v3/cache_calls.hpp"
#include "actors/http/api/v3/reserved_types.hpp"
#include "actors/http/server/query.hpp"
#include "actors/sessions/stored_token.hpp"
#include "messages/dialects.hpp"
#include "messages/text/visible_text.hpp"

#include <exception>
#include <memory>
#include <string_view>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view other_console
  = "the web console is at /console/ on the monitor port, and has other calls: "
    "scripts can use jindou-shell, /varz, /connz and /metrics";
constexpr std::string_view no_plugins
  = "there are no plugins: use the webhook msg.notify, or the built-in "
    "/plugins/wk.plugin.search/usersearch";
constexpr std::string_view no_tags
  = "there are no tags: use /cluster/channels/{id}/{type}/subscribers";
constexpr std::string_view no_old_streams
  = "use /message/send with is_stream, then /message/event";
constexpr std::string_view no_account_cache
  = "use /user/systemuids_add and /user/systemuids_remove, at any node";

/// A WuKongIM route that jindou deliberately does not offer. The entry also
/// matches every path below `path`.
struct absent_route {
  std::string_view path;
  std::string_view advice;
};

constexpr absent_route all_absent[]{
  {"/cluster", other_console},
  {"/manager", other_console},
  {"/web", other_console},
  {"/metrics/app", other_console},
  {"/metrics/cluster", other_console},
  {"/metrics/system", other_console},
  {"/plugin", no_plugins},
  {"/plugins", no_plugins},
  {"/pluginconfig", no_plugins},
  {"/user/update_plugin_no", no_plugins},
  {"/tag", no_tags},
  {"/tags", no_tags},
  {"/stream", no_old_streams},
  {"/streamv2", no_old_streams},
  {"/streammessage", no_old_streams},
  {"/event", no_old_streams},
  {"/user/systemuids_add_to_cache", no_account_cache},
  {"/user/systemuids_remove_from_cache", no_account_cache},
  {"/conversation/syncMessages", "use /channel/messagesync"},
  {"/stress", "use jindou-bench"},
  {"/migrate", "use jindou-move"},
  {"/docs", "use /docs/openapi.json"},
};

/// If `path` is a WuKongIM route that jindou deliberately omits, returns advice
/// on what to use instead. Returns "" for any other path. Pure.
std::string_view advice_for_absent(std::string_view path) {
  for (const auto& x : all_absent)
    if (path.starts_with(x.path)
        && (path.size() == x.path.size() || path[x.path.size()] == '/'))
      return x.advice;
  return {};
}

/// The limit of WuKongIM v3, whose errors these calls have.
constexpr std::size_t coded_body_bytes_max = 2 << 20;

constexpr bool open_to_all(access who, http_port port) {
  if (who == access::operation)
    return false;
  return port == http_port::monitor || who == access::open
         || who == access::open_monitor;
}

constexpr bool listens_on(access who, http_port port) {
  if (who == access::operation)
    return port == http_port::monitor;
  return port == http_port::api || who == access::monitor
         || who == access::open_monitor;
}

bool is_demo(const http_request& x) {
  return x.port == http_port::api && (x.method == "GET" || x.method == "POST")
         && (x.path == "/demo" || x.path.starts_with("/demo/"));
}

const route* route_of(const http_request& head) {
  auto path = without_last_slash(head.path);
  for (const auto& x : routes())
    if (x.method == head.method && matches_path(x.path, path)
        && listens_on(x.who, head.port))
      return &x;
  return nullptr;
}

http_answer unauthorized(const http_request& head) {
  return plain_rejection(
    401, head.token.empty()
           ? "the header 'token' is missing: it must hold the manager token"
           : "the header 'token' does not hold the manager token");
}

http_answer no_such_call(const http_request& head) {
  auto advice = advice_for_absent(head.path);
  if (!advice.empty())
    return plain_rejection(404, advice);
  // Other callers get the plain text of WuKongIM v2.
  const auto page = no_such_page();
  return head.accept.find("application/json") == std::string_view::npos
           ? page
           : plain_rejection(404, page.body);
}

http_answer failure_of(const http_call& call, const api_error& x) {
  return response_for_manager(x, call.errors, call.writes.any());
}

/// It also logs a rejected admin request, because a part of it may be done.
void log_call(const http_call& call, unsigned status) {
  const auto& name = call.caller.manager().token_name;
  if (!call.order.empty()) {
    const auto who = name.empty() ? "no token" : "token \"" + name + '"';
    const auto order = visible(call.order);
    const auto end = ", status " + std::to_string(status);
    log().info("[http-operates] admin request: {}, {}{}", order, who, end);
    if (call.options.actions && !call.order_is_routine)
      call.options.actions->add({"http-operates", who, order + end,
                                 visible(call.request.path) + end,
                                 call.order_names});
  }
  if (!name.empty() && log().should_log(spdlog::level::debug))
    log().debug("[http-call] token {} called {} {}, status {}", name,
                call.request.method, visible(call.request.path), status);
}

error_form error_form_of(const route& row, const option_values& options) {
  return row.errors == error_form::hinted
             && !has_rule(options, dialect_rule::send_has_v3_response)
           ? error_form::v2
           : row.errors;
}

waiting<api_result> run_handler(const route& row, http_call& call) {
  if (row.errors == error_form::coded && !row.takes_large_body
      && call.request.body.size() > coded_body_bytes_max)
    co_return invalid_request("the body is larger than 2 MiB");
  if (row.handler.plain != nullptr)
    co_return row.handler.plain(call);
  if (has_rule(*call.options.config, dialect_rule::reserved_types_are_rejected))
    CO_TRY(co_await need_no_reserved_type(call));
  co_return co_await run_with_read_rule(row, call);
}

/// Returns why a named token is not valid. It may have been removed while the
/// body came, or at another node.
waiting<std::optional<http_answer>> objection_to_token(http_call& call) {
  const auto& tokens = *call.options.tokens;
  if (!tokens.current())
    if (auto here = co_await call.catch_up(data_owner::cluster()); !here)
      co_return failure_of(call, error_of(here.error(), call.options.node));
  if (tokens.name_of(call.request.token).empty())
    co_return unauthorized(call.request);
  co_return std::nullopt;
}

waiting<http_answer> run_for_manager(const route& row, http_call& call) {
  if (const auto& name = call.caller.manager().token_name;
      !name.empty() && name != named_tokens::of_file)
    if (auto why = co_await objection_to_token(call))
      co_return *std::move(why);
  const auto moves = row.writes && !row.runs_during_move;
  if (auto why = objection_of_move(call, moves))
    co_return *std::move(why);
  if (moves)
    if (auto noted = co_await note_write_of_move(call); !noted)
      co_return failure_of(call, noted.error());
  if (row.has_epoch && lacks_epoch(call))
    co_await learn_epoch(call);
  call.errors = error_form_of(row, *call.options.config);
  auto done = co_await run_handler(row, call);
  auto res = done ? *std::move(done) : failure_of(call, done.error());
  if (row.has_epoch)
    res.content_epoch = call.shared.epoch();
  co_return res;
}

class api_service final : public http_service {
public:
  explicit api_service(http_options options)
      : options_(std::move(options)),
        guard_(*options_.config),
        demo_(options_, shared_),
        console_(make_console(options_)) {
    // nop
  }

  /// Like v2, it reports a missing token before an unknown path.
  admission admit(const http_request& head) override {
    if (head.method == "OPTIONS" && head.port == http_port::api)
      return {.answer = {204, "", {}}}; // browsers ask without the token
    if (is_console_request(head))
      return console_->admit(head);
    if (is_demo(head) && !options_.demo_folder.empty())
      return admit_to(true, [this](auto& x) { return demo_.serve(x); });
    auto found = route_of(head);
    auto open = found ? open_to_all(found->who, head.port)
                      : head.port == http_port::monitor;
    const auto& wanted = token_for(found);
    auto asks = !open && !wanted.empty();
    auto caller = asks ? caller_of(head, wanted) : "";
    if (asks && caller.empty())
      return {.answer = unauthorized(head)};
    const auto why = open || asks ? std::nullopt : guard_.objection_to(head);
    if (why)
      return {.answer = plain_rejection(403, *why)};
    if (!found)
      return {.answer = answer_without_route(head)};
    if (open)
      return admit_to(true,
                      [this, found](auto& x) { return run_open(*found, x); });
    return admit_to(false, [this, found, who = std::move(caller)](auto& x) {
      return run(*found, x, {who});
    });
  }

private:
  http_answer answer_without_route(const http_request& head) const {
    return is_cache_call(*options_.config, head) ? http_answer{200, ok_json()}
                                                 : no_such_call(head);
  }

  const std::string& token_for(const route* x) const {
    auto operates = x != nullptr && x->who == access::operation;
    return operates && options_.manager_token.empty() ? options_.operation_token
                                                      : options_.manager_token;
  }

  std::string caller_of(const http_request& x, std::string_view wanted) const {
    if (same_token(x.token, wanted))
      return std::string{named_tokens::of_file};
    return options_.tokens ? options_.tokens->name_of(x.token) : "";
  }

  static admission admit_to(bool open, auto serve) {
    auto guarded = [run = std::move(serve)](const http_request& x) {
      return report_exception(run(x), x);
    };
    return {std::move(guarded), {}, open};
  }

  static waiting<http_answer> report_exception(waiting<http_answer> work,
                                               const http_request& request) {
    try {
      co_return co_await std::move(work);
    } catch (const std::exception& e) {
      log().error("[http-endpoint-threw] the handler of {} threw an "
                  "exception: {}",
                  request.path, e.what());
    }
    co_return plain_rejection(400, "internal error", error_outcome::unknown);
  }

  waiting<http_answer> run_open(const route& row,
                                const http_request& request) const {
    const http_context context{request, options_};
    if (auto why = objection_of_move(context, false))
      co_return *std::move(why);
    co_return row.handler.plain(context);
  }

  waiting<http_answer> run(const route& row, const http_request& request,
                           manager_caller who) {
    const http_context context{request, options_};
    http_call call{context.begin_call(), context, shared_,
                   api_caller{std::move(who)}, api_dialect::manager};
    auto answer = co_await run_for_manager(row, call);
    log_call(call, answer.status);
    co_return answer;
  }

  http_options options_;
  listener_state shared_;
  tokenless_guard guard_;
  demo_service demo_;
  std::unique_ptr<http_service> console_;
};

} // namespace

std::unique_ptr<http_service>
make_manager_service(const http_options& options) {
  return std::make_unique<api_service>(options);
}

result<std::unique_ptr<http_listener>, std::string>
serve_api(const http_options& options) {
  return http_listener::start(options,
                              [&] { return make_manager_service(options); });
}

} // namespace jindou::actors::http
