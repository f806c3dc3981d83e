#pragma once

#include "actors/http/webhooks/client/connection_pool.hpp"
#include "actors/http/webhooks/event_loop.hpp"
#include "actors/http/webhooks/hook_health.hpp"
#include "actors/net/tls_context.hpp"

namespace jindou::actors::webhooks {

/// Sends all requests to the back end. It has a dedicated thread because SENDs
/// wait for its `msg.veto` responses.
class http_client {
public:
  http_client(shared_options config, destinations all,
              tls_context_ptr tls_context, std::shared_ptr<hook_health> health);
  ~http_client();

  /// Returns a function that posts requests from any thread. The callbacks run
  /// on the client's thread. After the client is destroyed, the function drops
  /// all requests.
  post_fun poster();

private:
  void post(hook which, std::string_view body, response_fun done);

  shared_options config_;
  destinations all_;
  std::shared_ptr<hook_health> health_;
  event_loop loop_;
  // Declared after `loop_`, so that the sockets are destroyed before their
  // loop.
  connection_pool pool_;
};

} // namespace jindou::actors::webhooks
