#pragma once

#include "actors/http/webhooks/connection_pool.hpp"
#include "actors/http/webhooks/event_loop.hpp"
#include "actors/http/webhooks/hook_health.hpp"
#include "actors/net/tls_context.hpp"

namespace jindou::actors::webhooks {

/// The one way to the back end, with a thread that does nothing else: SENDs
/// wait for its verdicts.
class http_client {
public:
  http_client(shared_options config, destinations all, tls_context_ptr trust,
              std::shared_ptr<hook_health> health);
  ~http_client();

  /// For any thread; responses come in that of the client. Leads nowhere when
  /// the client is gone.
  post_fun poster();

private:
  void post(hook which, std::string_view body, response_fun done);

  shared_options config_;
  destinations all_;
  std::shared_ptr<hook_health> health_;
  event_loop loop_;
  connection_pool pool_; // its sockets go before their loop
};

} // namespace jindou::actors::webhooks
