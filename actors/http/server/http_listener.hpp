#pragma once

#include "actors/basics/recording/user_history.hpp"
#include "messages/basics/result.hpp"
#include "messages/limits.hpp"
#include "messages/memory_gate.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

struct ssl_ctx_st; // SSL_CTX

namespace jindou::actors {
struct upgraded_socket;
} // namespace jindou::actors

namespace jindou::actors::http {

class disk_files;
class http_service;

/// Time limits of a connection.
struct time_limits {
  /// Between two requests. Callers are told of a second less, or a request
  /// would now and then meet the end of its connection.
  std::chrono::milliseconds idle{121'000};
  /// From the first byte of a request to the end of its header.
  std::chrono::milliseconds header{10'000};
  /// From the end of the header to the end of the body. The transfer of a file
  /// has this time for each 16 KiB.
  std::chrono::milliseconds body{30'000};
  /// For writing an answer.
  std::chrono::milliseconds write{30'000};
  /// For the node to answer; then the caller hears that the outcome is unknown.
  std::chrono::milliseconds request{limits::request_deadline};
  /// For requests under way when the node stops.
  std::chrono::milliseconds stop{5'000};
};

/// Where a server listens, and its bounds.
struct server_options {
  shared_options config;
  std::string api_address = "127.0.0.1";
  /// 0 = any free port.
  std::uint16_t api_port = 0;
  std::string monitor_address = "127.0.0.1";
  std::uint16_t monitor_port = 0;
  /// The limits of the two ports. They are separate, so that callers of one
  /// port cannot lock out those of the other.
  std::size_t connections_max = 1'024;
  std::size_t monitor_connections_max = 128;
  time_limits times;
  metrics_ptr counters;
  user_history_ptr user_events = no_user_history();
  /// Decides whether the node has memory for more load.
  memory_gate_ptr memory = std::make_shared<memory_gate>();
  /// If true, the API port is that of the client API, and there is no monitor
  /// port.
  bool for_clients = false;
  /// If true, there is no API port, and the monitor port is that of the
  /// moderators' console.
  bool for_moderators = false;
  /// Returns the certificate for a new connection to the client API. If it is
  /// empty, that port has no TLS.
  std::function<std::shared_ptr<ssl_ctx_st>()> certificate;
  /// Null without `files.dir`. Only the client API serves these files.
  std::shared_ptr<disk_files> disk;
  /// Passes a WebSocket to the gateway, and returns false if that is full. If
  /// it is set, the client API's port is the public port of `node.public-url`.
  std::function<bool(upgraded_socket&&)> adopt_socket;
  /// Has one entry for each thread, which gets the processor time of that
  /// thread unless it is null. Only the client API can have several threads.
  std::vector<scheduling::busy_time_ptr> threads = {nullptr};
};

/// The HTTP side of a node: two ports and the thread that serves them. The
/// client API has a listener of its own, so that it cannot delay back ends.
/// There, the first thread gives each new connection to the thread with the
/// fewest, on which it stays.
class http_listener {
public:
  /// Returns the service for one thread.
  using service_factory = std::function<std::unique_ptr<http_service>()>;

  /// Opens both ports and starts the threads.
  /// Errors: in words, if an address is wrong or a port is taken.
  static result<std::unique_ptr<http_listener>, std::string>
  start(const server_options& options, const service_factory& make_service);

  /// Stops.
  ~http_listener();

  http_listener(const http_listener&) = delete;
  http_listener& operator=(const http_listener&) = delete;

  std::uint16_t api_port() const;
  std::uint16_t monitor_port() const;

  /// Closes the ports, lets requests under way finish within
  /// `time_limits::stop`, then ends the threads. Answers that come later lead
  /// nowhere.
  void stop();

  /// Starts what `stop` does, without waiting for it.
  void begin_stop();

private:
  class ports;

  explicit http_listener(std::unique_ptr<ports> x);

  std::unique_ptr<ports> ports_;
};

} // namespace jindou::actors::http
