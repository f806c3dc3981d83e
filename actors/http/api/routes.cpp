#include "actors/http/api/routes.hpp"

#include "actors/http/api/absent_routes.hpp"
#include "actors/http/api/console/console_service.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/login_uid_rule.hpp"
#include "actors/http/server/query.hpp"
#include "actors/log.hpp"
#include "actors/node_api/side_thread.hpp"
#include "messages/basics/visible_text.hpp"
#include "messages/log/command_traits.hpp"

#include <openssl/crypto.h>
#include <openssl/sha.h>

#include <array>
#include <exception>
#include <memory>
#include <optional>
#include <vector>

namespace jindou::actors::http {

namespace {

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

http_answer refusal_with(unsigned status, std::string_view text) {
  return {status,
          json_object{}.text("msg", text).number("status", status).end()};
}

bad_request needs_finalize(std::string_view action) {
  return {std::string{action} + " needs `upgrade finalize` in jindou-shell"};
}

http_answer unauthorized(const http_request& head) {
  return refusal_with(
    401, head.token.empty()
           ? "the header 'token' is missing: it must hold the manager token"
           : "the header 'token' does not hold the manager token");
}

http_answer no_such_call(const http_request& head) {
  auto advice = advice_for_absent(head.path);
  return advice.empty() ? no_such_page() : refusal_with(404, advice);
}

/// Also a refused order is told: a part of it may have been done.
void log_call(const http_call& call, unsigned status) {
  if (!call.order.empty()) {
    const auto who
      = call.caller.empty() ? "no token" : "token \"" + call.caller + '"';
    const auto order = visible(call.order);
    const auto end = ", status " + std::to_string(status);
    log().info("[http-operates] admin request: {}, {}{}", order, who, end);
    if (call.options.actions && !call.order_is_routine)
      call.options.actions->add({"http-operates", who, order + end,
                                 visible(call.request.path) + end,
                                 call.order_names});
  }
  if (!call.caller.empty() && log().should_log(spdlog::level::debug))
    log().debug("[http-call] token {} called {} {}, status {}", call.caller,
                call.request.method, visible(call.request.path), status);
}

/// Finds the endpoint of a request and checks its token.
class api_service final : public http_service {
public:
  explicit api_service(const http_options& options)
      : options_(options),
        demo_(options.demo_folder),
        console_(make_console(options_)) {
    // nop
  }

  /// A missing token is told before a missing path, as v2 does.
  admission admit(const http_request& head) override {
    if (head.method == "OPTIONS" && head.port == http_port::api)
      return {.answer = {204, "", {}}}; // browsers ask without the token
    if (is_console_request(head))
      return console_->admit(head);
    if (is_demo(head) && !options_.demo_folder.empty())
      return admit_to(serve_demo, true);
    auto found = route_of(head);
    auto open = found ? open_to_all(found->who, head.port)
                      : head.port == http_port::monitor;
    const auto& wanted = token_for(found);
    auto asks = !open && !wanted.empty();
    auto caller = asks ? caller_of(head, wanted) : "";
    if (asks && caller.empty())
      return {.answer = unauthorized(head)};
    if (!found)
      return {.answer = no_such_call(head)};
    return admit_to(found->handler, open, std::move(caller));
  }

private:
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

  admission admit_to(http_handler handler, bool open, std::string caller = {}) {
    auto answer = [this, handler, who = std::move(caller)](auto& x) {
      return run(handler, x, who);
    };
    return {std::move(answer), {}, open};
  }

  waiting<http_answer> dispatch(http_handler handler, http_call& call) const {
    if (options_.move && options_.move->only_receives())
      return answer_during_move(handler, call);
    return run_with_read_rule(handler, call);
  }

  /// Its token may have been removed while the body came, or at another node.
  waiting<http_answer> run_named(http_handler handler, http_call& call) const {
    if (!options_.tokens->current())
      if (auto here = co_await call.catch_up(data_owner::cluster()); !here)
        co_return failure(here.error(), options_.node);
    if (options_.tokens->name_of(call.request.token).empty())
      co_return unauthorized(call.request);
    co_return co_await dispatch(handler, call);
  }

  waiting<http_answer> run(http_handler handler, const http_request& request,
                           std::string caller) {
    node_call node{*options_.port, request.gate, options_.times.request,
                   request.writes_until};
    http_call call{std::move(node), request, options_, demo_,
                   synced_,         epoch_,  marks_};
    auto named = !caller.empty() && caller != named_tokens::of_file;
    call.caller = std::move(caller);
    try {
      auto work = named ? run_named(handler, call) : dispatch(handler, call);
      auto answer = co_await std::move(work);
      log_call(call, answer.status);
      co_return answer;
    } catch (const std::exception& e) {
      log().error("[http-endpoint-threw] the handler of {} threw an "
                  "exception: {}",
                  request.path, e.what());
    }
    co_return failure("internal error");
  }

  http_options options_;
  demo_files demo_;
  std::unique_ptr<http_service> console_;
  synced_commands synced_;
  std::optional<std::uint64_t> epoch_;
  std::shared_ptr<mark_queue> marks_;
};

} // namespace

std::span<const route> routes() {
  static const auto all = [] {
    std::vector<route> rows;
    for (auto some : {channel_routes(),     command_routes(),
                      connection_routes(),  conversation_routes(),
                      edit_routes(),        erase_routes(),
                      event_routes(),       export_routes(),
                      file_routes(),        import_routes(),
                      mark_routes(),        message_routes(),
                      move_routes(),        presence_routes(),
                      reaction_routes(),    retention_routes(),
                      search_routes(),      social_routes(),
                      state_routes(),       system_account_routes(),
                      text_search_routes(), token_routes(),
                      user_routes()})
      rows.insert(rows.end(), some.begin(), some.end());
    return rows;
  }();
  return all;
}

result<std::unique_ptr<http_listener>, std::string>
serve_api(const http_options& options) {
  return http_listener::start(options, std::make_unique<api_service>(options));
}

std::string_view without_last_slash(std::string_view path) {
  if (path.size() > 1 && path.ends_with('/'))
    path.remove_suffix(1);
  return path;
}

bool same_token(std::string_view given, std::string_view wanted) {
  // Digests have one length, so the length of the token stays secret, too.
  std::array<unsigned char, SHA256_DIGEST_LENGTH> a{};
  std::array<unsigned char, SHA256_DIGEST_LENGTH> b{};
  SHA256(reinterpret_cast<const unsigned char*>(given.data()), given.size(),
         a.data());
  SHA256(reinterpret_cast<const unsigned char*>(wanted.data()), wanted.size(),
         b.data());
  return CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

std::string ok_json() {
  return R"({"status":200})";
}

std::string ok_with(const std::string& json) {
  return json_object{}.number("status", 200).json("data", json).end();
}

std::string uids_json(const std::vector<list_member>& members) {
  return json_array(members, [](auto& x) { return json_text(x.uid); });
}

std::string as_written(std::string json) {
  return json;
}

http_answer failure(std::string_view text) {
  return refusal_with(400, text);
}

http_answer failure(errc e, const node_functions& node) {
  return failure(refusal_of(e, node).text);
}

http_answer failure(const bad_request& why, const node_functions&) {
  return failure(why.text);
}

bad_request refusal_of(errc e, const node_functions& node) {
  if (e == errc::needs_upgrade)
    return needs_finalize("this call");
  std::string text{to_string(e)};
  auto lacks = e == errc::unavailable ? node.lacks() : "";
  return {lacks.empty() ? text : text + ": " + lacks};
}

result<void, bad_request> need_level_of(const http_call& call,
                                        command::op command,
                                        std::string_view action) {
  if (call.options.node.has_level(command::traits_of(command).level))
    return {};
  return needs_finalize(action);
}

http_answer no_such_page() {
  return {404, "404 page not found", "text/plain; charset=utf-8"};
}

result<std::monostate, bad_request> parse_nothing(std::string_view) {
  return std::monostate{};
}

waiting<http_answer> parse_aside(http_call& call,
                                 parsed_call (*parse)(std::string_view)) {
  // The parser can outlast the request.
  const auto body = std::make_shared<const std::string>(call.request.body);
  std::function<parsed_call()> work = [parse, body] { return parse(*body); };
  const auto rest = co_await compute_aside(call, std::move(work));
  if (!rest)
    co_return failure(errc::busy, call.options.node);
  call.renew_deadline();
  co_return co_await (*rest)(call);
}

waiting<http_answer> ready_answer(http_answer x) {
  co_return x;
}

} // namespace jindou::actors::http
