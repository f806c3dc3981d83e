#pragma once

#include "actors/basics/http_client/host_memory.hpp"
#include "actors/basics/http_client/http_request.hpp"
#include "actors/basics/net/tls_context.hpp"

#include <stop_token>

namespace jindou::actors::outbound {

/// Sends rare requests to one host, each on the calling thread and with a new
/// connection. It trusts the CA certificates of the system. One thread at a
/// time may use it.
class blocking_client {
public:
  /// Waits for the response, until the deadline of `x` or a stop.
  response exchange(const http_request& x, const std::stop_token& stop);

private:
  tls_context_ptr trust_;
  host_memory host_;
};

} // namespace jindou::actors::outbound
