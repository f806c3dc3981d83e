// The service of the client API. It authenticates a request, applies the limits
// and the rule of its row, and runs the call as that user.

#include "actors/basics/log.hpp"
#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/basics/synchronized.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/client/call_budget.hpp"
#include "actors/http/api/client/client_login.hpp"
#include "actors/http/api/client/public_files.hpp"
#include "actors/http/api/client/rejected_calls.hpp"
#include "actors/http/api/client/sync_window.hpp"
#include "actors/http/api/content_epoch.hpp"
#include "actors/http/api/demo/demo_page.hpp"
#include "actors/http/api/routes.hpp"
#include "actors/http/server/browser_request.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/guests.hpp"

#include <algorithm>
#include <exception>
#include <map>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// The server reads a larger body only after it has checked the token.
constexpr std::uint64_t unchecked_body_bytes_max = 16 << 10;

/// The wait of each response beyond `rate_limits::unpaid_responses`.
constexpr std::chrono::seconds flood_delay{1};

/// The tokens and addresses that the rate limits remember.
constexpr std::size_t rated_names_max = 16'384;

/// The longest pause of a call that waits for other calls of its user.
constexpr std::chrono::milliseconds turn_pause_max{16};

/// Returns a short name for the token of a request. Nobody can use up the rate
/// of this name without knowing the token.
std::string name_of_credentials(const client_headers& x,
                                const salted_hash& hash) {
  return std::to_string(hash(x.authorization) + 31 * hash(x.uid));
}

call_budget::kind kind_of(const route& row) {
  return row.writes ? call_budget::kind::write : call_budget::kind::read;
}

/// Checks the request against the row, and runs the handler.
waiting<api_result> check_and_run(const route& row, http_call& call) {
  call.action = row.users->action;
  if (is_guest(call.caller.user().uid) && call.action != policy::action::watch
      && !row.admits_guests)
    co_return not_allowed("a guest can only watch");
  if (lacks_epoch(call))
    co_await learn_epoch(call);
  CO_TRY(checked, check_user_body(*row.users, call.caller.user().uid,
                                  call.request.body));
  if (checked.channel)
    if (auto seen = co_await hidden_up_to(call, *checked.channel); !seen)
      co_return message_error_of(seen.error());
  if (row.user_handler.plain != nullptr)
    co_return row.user_handler.plain(call);
  call.fields = std::move(checked.fields);
  co_return co_await row.run_for_user(call, checked.channel);
}

bool is_routine_sync(const route& row, const http_call& call) {
  const auto& sessions = call.options.node.sessions;
  if (row.user_path != "/conversation/sync" || !sessions)
    return false;
  std::vector<session_ptr> all;
  sessions->append_sessions(call.caller.user().uid, all);
  return std::ranges::all_of(
    all, [](const auto& x) { return x->load().age_s >= sync_window::login_s; });
}

waiting<api_result> run_in_window(sync_window& window, const route& row,
                                  http_call& call) {
  const auto place = call.expect<void>();
  const auto ticket = window.add(
    [start = place.receiver()] { start(result<void>{}); }, steady_ms());
  result<void> starts;
  if (window.waits(ticket))
    starts = co_await place.one();
  api_result res = unavailable_for(errc::busy);
  call.renew_deadline();
  if (starts)
    res = co_await check_and_run(row, call);
  window.end(ticket, steady_ms());
  co_return res;
}

/// What the threads of the client API share, so that each limit counts all
/// calls to the node.
struct client_state {
  explicit client_state(const http_options& options)
      : files(read_public_files(options.demo_folder)) {
    if (options.adopt_socket && options.config->demo.on)
      page.emplace(options.demo_folder);
  }

  public_files files;
  /// The chat page. Only the public port has it.
  std::optional<demo_files> page;
  std::shared_ptr<listener_memory> memory = std::make_shared<listener_memory>();
  synchronized<call_budget> budget;
  salted_hash hash;
  rate_table tokens{rated_names_max};
  /// The uids of the tokens of `rates.exempt-uids`, by `name_of_credentials`.
  synchronized<std::map<std::string, std::string>> exempt_tokens;
  rate_table unpaid{rated_names_max};
};

class client_service final : public http_service {
public:
  client_service(http_options options, std::shared_ptr<client_state> all)
      : options_(std::move(options)),
        all_(std::move(all)),
        shared_{all_->memory} {
    // nop
  }

  bool has_path(std::string_view path) const override {
    return has_file(path)
           || find_user_route(without_last_slash(path)) != nullptr;
  }

  admission admit(const http_request& head) override {
    if (head.browser != nullptr && has_file(head.path))
      return {.handler = [this](const auto& x) { return serve_file(x); },
              .open = true};
    const auto* row = find_user_route(without_last_slash(head.path));
    admission res;
    res.open = row == nullptr || head.method != "POST";
    const auto is_large
      = !res.open && head.client.body_bytes > unchecked_body_bytes_max;
    res.handler = [this, row, is_large](const auto& x) {
      return serve(row, x, is_large);
    };
    if (is_large)
      res.before_body
        = [this, row](const auto& x) { return admit_large_body(row, x); };
    return res;
  }

private:
  /// A request that has no caller yet.
  struct attempt : node_call, http_context {
    /// Null for a path that the client API does not have.
    const route* row;
    login_facts login = {};
    /// True if the call was counted before its body was read. It may have used
    /// up the budget, and must run nevertheless.
    bool paid = false;
  };

  bool is_page_part(std::string_view path) const {
    return all_->page && is_public_page_part(path, *all_->page);
  }

  bool has_file(std::string_view path) const {
    return all_->files.contains(path) || path == "/jindou-chat.js"
           || path == "/embed" || is_page_part(path);
  }

  attempt attempt_of(const route* row, const http_request& request) const {
    const http_context x{request, options_};
    return {x.begin_call(), x, row};
  }

  rate user_rate(const attempt& x) const {
    return call_rate_of(options_, x.login.uid);
  }

  /// Before its check, a token has the rate of the user whom it last proved.
  rate token_rate(const std::string& name) const {
    const auto exempt = all_->exempt_tokens.lock();
    const auto found = exempt->find(name);
    return call_rate_of(options_, found == exempt->end() ? std::string_view{}
                                                         : found->second);
  }

  /// `uid` is empty if the token was rejected.
  void note_token(const std::string& name, const std::string& uid) {
    const auto exempt = all_->exempt_tokens.lock();
    if (exempt->size() >= rated_names_max)
      exempt->clear();
    if (is_exempt(*options_.config, uid))
      (*exempt)[name] = uid;
    else
      exempt->erase(name);
  }

  /// Limits the rate of a token first, because its check reads the store.
  waiting<result<user_caller, api_error>> identify(attempt& x) {
    const auto name = name_of_credentials(x.request.client, all_->hash);
    const auto limit = token_rate(name);
    if (!x.paid && !x.request.client.authorization.empty()
        && all_->tokens.take(limit, name, 1, steady_ms()) == 0)
      co_return too_many_calls(all_->tokens.wait_ms(limit, name, steady_ms()));
    auto who = co_await authenticate_client(x, x, x.login);
    if (who)
      x.login.uid = who->uid;
    note_token(name, who ? who->uid : std::string{});
    co_return who;
  }

  api_error budget_is_used(const attempt& x) {
    return too_many_calls(
      all_->budget.lock()->wait_ms(x.login.uid, user_rate(x), steady_ms()));
  }

  /// The token owes as much as its user, so that either limit knows the wait.
  void charge_extra(const attempt& x, std::size_t calls) {
    if (calls == 0)
      return;
    all_->budget.lock()->charge(x.login.uid, calls, user_rate(x), steady_ms());
    all_->tokens.charge(user_rate(x),
                        name_of_credentials(x.request.client, all_->hash),
                        calls, steady_ms());
    options_.counters->add(counter::client_api_extra_calls, calls);
  }

  waiting<void> slow_down_flood(attempt& x) {
    constexpr auto limit = declared_rate<rate_limits::unpaid_responses>;
    if (all_->unpaid.take(limit, x.request.client.address, 1, steady_ms()) == 0)
      co_await x.pause(flood_delay);
  }

  waiting<http_answer> respond_unpaid(attempt& x, http_answer res) {
    co_await slow_down_flood(x);
    res.content_epoch = shared_.epoch();
    co_return res;
  }

  static http_answer reject(const attempt& x, const api_error& why) {
    record_rejected_call(x, x.row, x.login, why);
    return response_for_user(why, x.writes.any());
  }

  http_answer client_file(const attempt& x) const {
    const auto found = all_->files.find(x.request.path);
    if (found == all_->files.end())
      return reject(x, {404, "not_found",
                        "the file is not installed. Run "
                        "scripts/build-demo.sh, and restart the node"});
    auto res = found->second.respond(x.request.browser->accept_encoding,
                                     x.request.browser->if_none_match);
    if (found->second.is_page())
      res.header_lines += embed_header_lines(options_);
    return res;
  }

  /// Each response holds a copy of the file until the client has read it.
  waiting<http_answer> serve_file(http_request request) {
    auto x = attempt_of(nullptr, request);
    co_await slow_down_flood(x);
    auto res = is_page_part(request.path) ? serve_public_page(x, *all_->page)
                                          : client_file(x);
    if (options_.memory->note(res.body.size()) == memory_gate::level::critical)
      co_return reject(x, unavailable("the node is low on memory"));
    co_return res;
  }

  waiting<std::optional<http_answer>>
  admit_large_body(const route* row, const http_request& request) {
    auto x = attempt_of(row, request);
    const auto who = co_await identify(x);
    if (who
        && all_->budget.lock()->admit(who->uid, 1, user_rate(x), steady_ms())) {
      charge_extra(x, request.client.body_bytes
                        / rate_limits::request_bytes_per_call);
      co_return std::nullopt;
    }
    auto answer = reject(x, who ? budget_is_used(x) : who.error());
    co_return co_await respond_unpaid(x, std::move(answer));
  }

  /// Returns false if the call exceeds the user's budget.
  waiting<bool> await_turn(attempt& x) {
    const auto end = node_call::clock::now() + options_.times.request;
    for (std::chrono::milliseconds pause{1}; node_call::clock::now() < end;
         pause = std::min(2 * pause, turn_pause_max)) {
      const auto turn = all_->budget.lock()->begin(
        x.login.uid, user_rate(x), steady_ms(), x.paid, kind_of(*x.row));
      if (turn != call_budget::verdict::wait)
        co_return turn == call_budget::verdict::run;
      co_await x.pause(pause);
    }
    co_return false;
  }

  /// The call continues the work of the login, with its read barriers.
  waiting<http_answer> run_paid(attempt& x, user_caller who) {
    http_call call{static_cast<const node_call&>(x),
                   static_cast<const http_context&>(x), shared_,
                   api_caller{std::move(who)}, api_dialect::client};
    call.queries_at_once = call_budget::queries_at_once;
    http_answer res;
    try {
      auto running = is_routine_sync(*x.row, call)
                       ? run_in_window(syncs_, *x.row, call)
                       : check_and_run(*x.row, call);
      auto done = co_await std::move(running);
      res = done ? *std::move(done) : reject(x, done.error());
    } catch (const std::exception& e) {
      log().error("[client-api-threw] the handler of {} threw an exception: {}",
                  x.row->user_path, e.what());
      x.writes.add();
      res = reject(x, unavailable("internal error"));
    }
    all_->budget.lock()->end(x.login.uid, kind_of(*x.row));
    const auto work = all_->budget.lock()->pay_long_list(
      x.login.uid, call.work, user_rate(x), steady_ms());
    charge_extra(x, call_budget::extra_calls(work, res.body.size()));
    res.content_epoch = shared_.epoch();
    co_return res;
  }

  waiting<http_answer> serve(const route* row, http_request request,
                             bool paid) {
    request.query = {}; // The rule of a row covers only the body.
    auto x = attempt_of(row, request);
    x.paid = paid;
    http_answer unpaid;
    if (request.method == "OPTIONS") {
      unpaid = {204, "", {}};
    } else if (row == nullptr) {
      unpaid = reject(x, {404, "not_found", "the client API has no such call"});
    } else if (request.method != "POST") {
      unpaid = reject(x, {405, "invalid_request", "the method must be POST"});
    } else if (auto who = co_await identify(x); !who) {
      unpaid = reject(x, who.error());
    } else if (co_await await_turn(x)) {
      co_return co_await run_paid(x, *std::move(who));
    } else {
      unpaid = reject(x, budget_is_used(x));
    }
    co_return co_await respond_unpaid(x, std::move(unpaid));
  }

  http_options options_;
  std::shared_ptr<client_state> all_;
  listener_state shared_;
  sync_window syncs_;
};

} // namespace

result<std::unique_ptr<http_listener>, std::string>
serve_client_api(const http_options& options) {
  const auto all = std::make_shared<client_state>(options);
  return http_listener::start(
    options, [&] { return std::make_unique<client_service>(options, all); });
}

} // namespace jindou::actors::http
