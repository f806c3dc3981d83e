#include "actors/http/webhooks/client/http_client.hpp"

#include "actors/http/webhooks/client/socket_connection.hpp"
#include "actors/steady_ms.hpp"

#include <ctime>

namespace jindou::actors::webhooks {

http_client::http_client(shared_options config, destinations all,
                         tls_context_ptr tls_context,
                         std::shared_ptr<hook_health> health)
    : config_(std::move(config)),
      all_(std::move(all)),
      health_(std::move(health)),
      pool_([this, tls = std::move(tls_context)](
              const url& to) { return make_connection(loop_, all_, to, tls); },
            config_->webhook.pool_size) {
  loop_.start("webhook-http", [this] { return pool_.step(steady_ms()); });
}

http_client::~http_client() {
  loop_.stop();
}

post_fun http_client::poster() {
  return [this, run = loop_.entrance()](hook which, std::string body,
                                        response_fun done) {
    run([this, which, text = std::move(body), f = std::move(done)]() mutable {
      post(which, text, std::move(f));
    });
  };
}

void http_client::post(hook which, std::string_view body, response_fun done) {
  auto& to = *all_.urls[index_of(which)];
  auto text = std::make_shared<std::string>(
    all_.post_head(to, body, std::time(nullptr)));
  text->append(body);
  auto time = which == hook::veto ? config_->webhook.veto_timeout
                                  : config_->webhook.timeout;
  auto noted = [this, which, f = std::move(done)](response x) {
    health_->note(which, x, steady_ms());
    f(std::move(x));
  };
  pool_.add({&to, shared_bytes{text, as_bytes(*text).data(), text->size()},
             steady_ms() + whole_ms(time), std::move(noted)});
}

} // namespace jindou::actors::webhooks
