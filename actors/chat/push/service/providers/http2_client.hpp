#pragma once

#include "actors/basics/http_client/transfer_runner.hpp"

#include <list>

namespace jindou::actors::device_push::providers {

/// Sends concurrent requests to one server over at most two lasting HTTP/2
/// connections. Use it only on the thread of its loop.
class http2_client {
public:
  /// The loop must be stopped before the client is destroyed.
  explicit http2_client(const event_loop& loop);
  http2_client(const http2_client&) = delete;
  ~http2_client();

  /// Gives all later requests new connections, which are verified with `trust`.
  /// The present ones close after their last response.
  void reconnect(tls_context_ptr trust);

  /// Calls `done` once, by the deadline of the request. It can do so before it
  /// returns.
  void send(outbound::http_request request, outbound::response_fun done);

  /// As `transfer_runner::step`.
  std::int64_t step(std::int64_t now_ms) {
    return runner_.step(now_ms);
  }

private:
  struct exchange {
    outbound::http_request request;
    outbound::response_fun done;
    bool repeated = false;
    // The transfer uses these two until it is destroyed.
    tls_context_ptr trust = {};
    std::shared_ptr<CURLSH> connections = {};
    std::unique_ptr<outbound::transfer> transfer = {};
  };
  using position = std::list<exchange>::iterator;

  void start(position x);
  void finish(position x, CURLcode code);

  outbound::transfer_runner runner_;
  outbound::host_memory host_;
  tls_context_ptr trust_;
  /// A connection cache of libcurl.
  std::shared_ptr<CURLSH> connections_;
  std::list<exchange> running_;
};

} // namespace jindou::actors::device_push::providers
