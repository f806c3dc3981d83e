#include "actors/http/api/console/console_service.hpp"

#include "actors/basics/log.hpp"
#include "actors/basics/log_limit.hpp"
#include "actors/basics/steady_ms.hpp"
#include "actors/http/api/console/browser_checks.hpp"
#include "actors/http/api/console/console_sessions.hpp"
#include "actors/http/api/console/login_limit.hpp"
#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/json/json_body.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/node_api/pending_replies.hpp"
#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/system/crypto.hpp"

#include <array>
#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::string_view console_root = "/console/";

/// Five browsers can use all six of their connections at the same time.
constexpr std::size_t console_commands_max = 32;

/// A shell command has 5 s, and may use them to wait for a silent member.
constexpr std::chrono::milliseconds console_command_time{5'500};

constexpr std::size_t console_line_bytes_max = 4'096;
constexpr std::size_t console_name_bytes_max = 64;

/// `pictures` has further sources for `img-src`, each after a space.
std::string console_header_lines(std::string_view pictures = {}) {
  return "Content-Security-Policy: default-src 'none'; script-src 'self'; "
         "style-src 'self'; img-src 'self'"
         + std::string{pictures}
         + "; connect-src 'self'; base-uri 'none'; "
           "form-action 'none'; frame-ancestors 'none'\r\n"
           "Cross-Origin-Opener-Policy: same-origin\r\n"
           "Cross-Origin-Resource-Policy: same-origin\r\n"
           "Referrer-Policy: same-origin\r\n"
           "Cache-Control: no-store\r\n";
}

http_answer console_answer(unsigned status, std::string body = {}) {
  http_answer res{status, std::move(body)};
  res.header_lines = console_header_lines();
  return res;
}

http_answer console_error(unsigned status, std::string_view code,
                          std::string_view message) {
  return console_answer(
    status, json_object{}.text("error", code).text("message", message).end());
}

http_answer no_console_session() {
  return console_error(401, "no_session",
                       "log in, or send the header 'Authorization: Bearer "
                       "SECRET' with a secret of jindou-shell");
}

/// Without `Path`, the cookie is sent only to the folder of the API, also if a
/// proxy serves the console below a prefix.
std::string cookie_line(const browser_request& x, std::string_view id,
                        std::int64_t seconds) {
  return "Set-Cookie: " + session_cookie_name(x) + '=' + std::string{id}
         + "; Max-Age=" + std::to_string(seconds)
         + "; HttpOnly; SameSite=Strict"
         + (came_over_tls(x) ? "; Secure\r\n" : "\r\n");
}

/// The address comes first, because the log truncates a long text.
std::string console_caller(const browser_request& x, std::string_view name) {
  return "the console at " + x.client
         + (name.empty() ? "" : " as " + json_text(name));
}

class console_service final : public http_service {
public:
  explicit console_service(const http_options& options)
      : options_(options),
        files_(options.console.folder),
        hosts_(options.config->console.hosts) {
    // nop
  }

  admission admit(const http_request& head) override {
    admission res{.open = true, .from_browser = true};
    if (!options_.console.why_off.empty())
      res.answer = console_error(403, "console_off", options_.console.why_off);
    // The moderators' port is public, so DNS rebinding gains nothing there.
    else if (!options_.for_moderators && !hosts_.allows(*head.browser))
      res.answer = reject(421, "foreign_host",
                          "the web console is not served under this host "
                          "name. Add the name to the option console.hosts");
    else if (!head.path.starts_with("/console/api/"))
      res.answer = page(head);
    else if (is_cross_site(*head.browser))
      res.answer = reject(403, "cross_site",
                          "the request comes from a page of another origin");
    else
      res.handler = [this](const http_request& x) { return serve(x); };
    return res;
  }

private:
  http_answer reject(unsigned status, std::string_view code,
                     std::string_view message) const {
    options_.counters->add(counter::console_requests_rejected);
    return console_error(status, code, message);
  }

  http_answer page(const http_request& x) const {
    if (x.method != "GET")
      return console_error(404, "not_found", "pages are read with GET");
    if (!x.path.starts_with(console_root)) {
      auto res = console_answer(302);
      res.header_lines += x.path == "/web/" ? "Location: ../console/\r\n"
                                            : "Location: console/\r\n";
      return res;
    }
    if (files_.find(console_root, "/console") == nullptr)
      return console_error(503, "not_built",
                           "the pages of the web console are missing in "
                           "share/jindou/console. Run scripts/build-console.sh "
                           "in the source tree, and restart the node");
    const auto* file = files_.find(x.path, "/console");
    if (file == nullptr)
      return console_error(404, "not_found", "there is no such file");
    auto res = console_answer(200, file->bytes);
    res.content_type = file->content_type;
    // Evidence has pictures, but none is loaded from an address of a user.
    const auto files = options_.console.files_source();
    res.header_lines
      = console_header_lines(files.empty() ? " data:" : " data: " + files);
    return res;
  }

  waiting<http_answer> serve(const http_request& x) {
    if (!options_.console.has_shell())
      co_return console_error(503, "unavailable",
                              "the node is starting, or it cannot read the "
                              "secrets of jindou-shell. See its log");
    if (x.method == "POST" && !has_json_body(*x.browser))
      co_return console_error(400, "bad_request",
                              "Content-Type must be application/json");
    if (x.method != "POST" || x.path != "/console/api/shell")
      co_return serve_session(x);
    CO_TRY(asked, read_command(x));
    const pending_replies<std::string> pending{
      x.gate, std::chrono::steady_clock::now() + console_command_time, 1};
    options_.console.run(asked, pending.reply());
    ++commands_;
    auto table = co_await pending.one();
    --commands_;
    if (!table)
      co_return console_error(503, "unavailable",
                              "the command did not respond in time. It may "
                              "still take effect");
    co_return console_answer(200, *std::move(table));
  }

  http_answer serve_session(const http_request& x) {
    const auto is_known
      = x.method == "POST" || x.method == "GET" || x.method == "DELETE";
    if (x.path != "/console/api/session" || !is_known)
      return console_error(404, "not_found", "there is no such call");
    if (x.method == "POST")
      return log_in(x);
    const auto session = session_of(x);
    // Every page load asks for the session. An error status before the login
    // would count as an HTTP error of the node.
    if (x.method == "GET")
      return session ? describe(*session) : console_answer(204);
    TRY(session);
    sessions_.remove(session->id);
    auto res = console_answer(204);
    res.header_lines += cookie_line(*x.browser, "", 0);
    return res;
  }

  /// Every method except GET also needs the CSRF token of the session.
  result<console_session, http_answer> session_of(const http_request& x) const {
    const auto* found = sessions_.find(session_cookie(*x.browser), steady_ms());
    // A reload can have replaced the secret of the session.
    if (found == nullptr
        || options_.console.role_of(found->secret) != found->role)
      return no_console_session();
    if (x.method != "GET"
        && !same_random_id(x.browser->csrf_token, found->csrf_token))
      return reject(403, "bad_csrf_token",
                    "the header X-CSRF-Token does not belong to this session");
    return *found;
  }

  /// A blocked client cannot use the right secret either. Otherwise it could
  /// go on guessing.
  result<console_session, http_answer> check_secret(const browser_request& x,
                                                    std::string_view given) {
    const auto now = steady_ms();
    if (const auto wait = logins_.wait_ms(x.client, now); wait > 0) {
      const auto seconds = std::to_string((wait + 999) / 1'000);
      auto res
        = reject(429, "too_many_logins",
                 "too many wrong secrets. Try again in " + seconds + " s");
      res.header_lines += "Retry-After: " + seconds + "\r\n";
      return res;
    }
    std::string secret{given.substr(0, given.find_last_not_of("\r\n") + 1)};
    const auto role = options_.console.role_of(secret);
    if (role != console_role::none) {
      logins_.note_success(x.client);
      return console_session{.secret = std::move(secret), .role = role};
    }
    logins_.note_failure(x.client, now);
    options_.counters->add(counter::console_logins_failed);
    if (const auto others = failure_lines_.admit(now))
      log().warn("[console-login-failed] rejected a wrong secret for the web "
                 "console from {} ({} similar lines suppressed)",
                 x.client, *others);
    return console_error(401, "wrong_secret",
                         options_.for_moderators
                           ? "this address accepts only moderate.secret"
                           : "this is not look.secret, operate.secret or "
                             "moderate.secret");
  }

  http_answer log_in(const http_request& x) {
    json_fields body{x.body};
    const auto secret = body.text("secret", x.body.size());
    const auto name = body.text("name", console_name_bytes_max);
    if (!body.good())
      return console_error(400, "bad_request", body.error().text);
    TRY(session, check_secret(*x.browser, secret));
    session.id = random_hex(24);
    session.csrf_token = random_hex(24);
    const auto time_ms
      = options_.config->console.session_time / std::chrono::milliseconds{1};
    session.name = name;
    session.ends_ms = steady_ms() + time_ms;
    sessions_.remove(session_cookie(*x.browser));
    sessions_.add(session);
    log().info("[console-login] login from {} with the role {}",
               console_caller(*x.browser, name), name_of_role(session.role));
    auto res = describe(session);
    res.header_lines
      += cookie_line(*x.browser, session.id, (time_ms + 999) / 1'000);
    return res;
  }

  http_answer describe(const console_session& x) const {
    const auto now_ms = std::chrono::system_clock::now().time_since_epoch()
                        / std::chrono::milliseconds{1};
    const auto expires = now_ms + x.ends_ms - steady_ms();
    const auto payloads
      = x.role != console_role::look && options_.config->inspection.payloads_on;
    json_object out;
    out.text("role", name_of_role(x.role))
      .text("csrf", x.csrf_token)
      .number("expires", static_cast<std::uint64_t>(expires))
      .number("node", options_.own_id)
      .text("cluster", options_.cluster_id)
      .json("payloads", payloads ? "true" : "false");
    return console_answer(200, out.end());
  }

  result<console_command, http_answer> read_command(const http_request& x) {
    const auto bearer = bearer_secret(*x.browser);
    TRY(caller,
        bearer.empty() ? session_of(x) : check_secret(*x.browser, bearer));
    json_fields body{x.body};
    console_command res;
    res.secret = caller.secret;
    res.writes_until = x.writes_until;
    res.who = console_caller(*x.browser, caller.name);
    res.line = body.text("line", console_line_bytes_max);
    const auto confirmed = body.json("confirm", x.body.size()) == "true";
    if (!body.good())
      return console_error(400, "bad_request", body.error().text);
    if (!confirmed && options_.console.operates(res.secret, res.line))
      return console_error(428, "confirmation_needed",
                           R"(this command needs "confirm": true)");
    if (commands_ >= console_commands_max)
      return reject(503, "busy",
                    "the node is running too many commands of the web "
                    "console. Try again later");
    return res;
  }

  const http_options& options_;
  demo_files files_;
  allowed_hosts hosts_;
  console_sessions sessions_;
  login_limit logins_;
  log_limit failure_lines_{1'000};
  /// The number of commands in progress.
  std::size_t commands_ = 0;
};

} // namespace

bool is_console_request(const http_request& head) {
  return head.port == http_port::monitor
         && (head.path.starts_with(console_root) || head.path == "/console"
             || head.path == "/" || head.path == "/web"
             || head.path == "/web/");
}

std::unique_ptr<http_service> make_console(const http_options& options) {
  return std::make_unique<console_service>(options);
}

} // namespace jindou::actors::http
