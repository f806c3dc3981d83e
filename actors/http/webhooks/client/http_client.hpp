#pragma once

#include "actors/basics/http_client/connection_pool.hpp"
#include "actors/basics/http_client/transfer_runner.hpp"
#include "actors/basics/net/tls_context.hpp"
#include "actors/http/webhooks/hook_health.hpp"

namespace jindou::actors::webhooks {

/// Sends all requests to the back end. It has a dedicated thread because SENDs
/// wait for its `msg.veto` responses.
class http_client {
public:
  /// `now_ms` returns the time for signatures, in ms since 1970. `time` gets
  /// the processor time of the thread.
  http_client(shared_options config, destinations all,
              std::shared_ptr<hook_health> health,
              std::function<std::int64_t()> now_ms,
              scheduling::busy_time_ptr time = nullptr);
  ~http_client();

  /// Returns a function that posts requests from any thread. The callbacks run
  /// on the client's thread. After the client is destroyed, the function drops
  /// all requests.
  post_fun poster();

  /// Signs all requests that are posted later with `secret`. Thread-safe.
  void sign_with(std::string secret);

  /// Verifies the servers of all later HTTPS requests against the CA
  /// certificates in `trust`. Connections that were verified against the
  /// previous certificates finish their request and are closed. Thread-safe.
  void verify_with(tls_context_ptr trust);

private:
  void post(hook which, std::string body, response_fun done);
  void send(hook which, const std::shared_ptr<outbound::http_request>& request,
            response_fun done);
  std::shared_ptr<outbound::connection> connect(const outbound::url& to);
  std::int64_t step();

  shared_options config_;
  destinations all_;
  tls_context_ptr trust_;
  std::shared_ptr<hook_health> health_;
  std::function<std::int64_t()> now_ms_;
  /// The key is the origin of a configured URL.
  std::map<std::string, outbound::host_memory> hosts_;
  // Each of these uses the previous one until it is destroyed.
  event_loop loop_;
  outbound::transfer_runner runner_{loop_};
  outbound::connection_pool pool_;
};

} // namespace jindou::actors::webhooks
