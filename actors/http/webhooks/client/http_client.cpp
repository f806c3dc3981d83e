#include "actors/http/webhooks/client/http_client.hpp"

#include "actors/basics/http_client/curl_connection.hpp"
#include "actors/basics/http_client/grpc_call.hpp"
#include "actors/basics/steady_ms.hpp"

#include <algorithm>

namespace jindou::actors::webhooks {

namespace {

std::int64_t timeout_ms_of(hook which, const option_values& x) {
  if (which == hook::before_send)
    return whole_ms(x.webhook.before_send_timeout);
  return whole_ms(which == hook::veto ? x.webhook.veto_timeout
                                      : x.webhook.timeout);
}

} // namespace

http_client::http_client(shared_options config, destinations all,
                         std::shared_ptr<hook_health> health,
                         std::function<std::int64_t()> now_ms,
                         scheduling::busy_time_ptr time)
    : config_(std::move(config)),
      all_(std::move(all)),
      health_(std::move(health)),
      now_ms_(std::move(now_ms)),
      pool_([this](const outbound::url& to) { return connect(to); },
            config_->webhook.pool_size) {
  loop_.start(
    "webhook-http", [this] { return step(); }, report_exception,
    std::move(time));
}

http_client::~http_client() {
  loop_.stop();
}

post_fun http_client::poster() {
  return [this, run = loop_.entrance()](hook which, std::string body,
                                        response_fun done) {
    run([this, which, text = std::move(body), f = std::move(done)]() mutable {
      post(which, std::move(text), std::move(f));
    });
  };
}

void http_client::sign_with(std::string secret) {
  loop_.entrance()([this, x = std::move(secret)] { all_.secret = x; });
}

void http_client::verify_with(tls_context_ptr trust) {
  loop_.entrance()([this, x = std::move(trust)] {
    trust_ = x;
    pool_.retire_connections();
  });
}

void http_client::post(hook which, std::string body, response_fun done) {
  auto request = std::make_shared<outbound::http_request>(
    all_.request_for(which, std::move(body), now_ms_() / 1'000));
  // The feed sends smaller requests instead. The back end has not failed, so
  // the health of the hook does not change.
  if (request->to.grpc && request->body
      && request->body->size() > outbound::grpc_request_bytes_max)
    return done({.status = 413, .grpc_result = "larger than 4 MiB"});
  request->deadline_ms = steady_ms() + timeout_ms_of(which, *config_);
  send(which, request, std::move(done));
}

void http_client::send(hook which,
                       const std::shared_ptr<outbound::http_request>& request,
                       response_fun done) {
  auto on_response
    = [this, which, request, f = std::move(done)](response x) mutable {
        if (outbound::follow_redirect(*request, x))
          return send(which, request, std::move(f));
        health_->note(which, x, steady_ms());
        f(std::move(x));
      };
  outbound::connection_pool::request x{request, std::move(on_response)};
  // The back end gets its whole time. Otherwise a flood could cause timeouts,
  // and pass with `webhook.before-send-on-timeout`.
  if (which == hook::before_send && request->redirects == 0)
    x.on_begin = [request, time_ms = timeout_ms_of(which, *config_)] {
      request->deadline_ms = steady_ms() + time_ms;
    };
  pool_.add(std::move(x));
}

std::shared_ptr<outbound::connection>
http_client::connect(const outbound::url& to) {
  return outbound::make_connection(runner_, hosts_[to.origin()], trust_);
}

std::int64_t http_client::step() {
  // The pool comes first, because it starts transfers.
  auto wait_ms = pool_.step(steady_ms());
  return std::min(wait_ms, runner_.step(steady_ms()));
}

} // namespace jindou::actors::webhooks
