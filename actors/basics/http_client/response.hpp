#pragma once

#include <cstdint>
#include <functional>
#include <string>

/// The HTTP client with which a node calls other servers: webhooks, push
/// providers, key sets, alerts and the bucket.
namespace jindou::actors::outbound {

/// The result of a request.
struct response {
  /// The HTTP status, or 0 if no response was received. The result of a gRPC
  /// call has the HTTP status with the same meaning.
  unsigned status = 0;
  std::string body = {};
  /// The reason why no response was received, or why a redirect was not
  /// followed. It quotes nothing from the server but the origin of a redirect.
  std::string failure = {};
  /// True if the request was not sent because too many requests were already
  /// waiting.
  bool crowded = false;
  /// The absolute URL that a redirect names. It can contain secrets.
  std::string location = {};
  /// Describes the result of a failed gRPC call that `status` stands for.
  std::string grpc_result = {};
  /// True if `body` is empty because the response exceeded the size limit.
  bool body_too_long = false;
  /// True if nothing was sent because the request allows none of the addresses.
  bool address_refused = false;
  /// True if the deadline passed without a response.
  bool timed_out = false;
  /// The seconds that the header `Retry-After` asks for, or 0.
  std::int64_t retry_after_s = 0;
  /// For how long a multiplexed request has waited until it could be sent.
  std::int64_t stream_wait_ms = 0;
  /// True if the host name has no address, or if no address took a connection.
  bool is_unreachable = false;
  /// True if the deadline passed while all connections were busy.
  bool found_no_connection = false;

  /// True if the server accepted the request, which any 2xx status means.
  bool taken() const {
    return status / 100 == 2;
  }

  /// True if the status is that of a redirect.
  bool redirects() const {
    return status / 100 == 3;
  }

  /// True if a smaller request may succeed.
  bool too_large() const {
    return status == 413;
  }

  /// Names the result of a failed request for the log and the shell.
  std::string summary() const {
    if (status == 0)
      return failure;
    return grpc_result.empty() ? "status " + std::to_string(status)
                               : grpc_result;
  }
};

using response_fun = std::function<void(response)>;

} // namespace jindou::actors::outbound
