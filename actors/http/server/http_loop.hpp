#pragma once

#include "actors/http/server/http_shared.hpp"
#include "messages/scheduling/processor_time.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <chrono>
#include <memory>
#include <thread>
#include <vector>

namespace jindou::actors::http {

/// One thread of a listener, and the connections that it serves.
class http_loop {
public:
  /// Shape: `time` may be null.
  http_loop(const server_options& options, listener_limits& all,
            std::unique_ptr<http_service> service,
            scheduling::busy_time_ptr time);
  ~http_loop();

  http_loop(const http_loop&) = delete;
  http_loop& operator=(const http_loop&) = delete;

  http_shared& shared() {
    return shared_;
  }

  boost::asio::io_context& context() {
    return io_;
  }

  void start();

  /// Waits until the thread has ended, which follows `begin_stop`.
  void join();

  // -- only on the thread of the loop, or before its start --------------------

  void launch(waiting<void> task);
  void serve(const std::shared_ptr<http_connection>& x);

  /// Returns true if `port` can take another connection. If the port is full,
  /// this closes its oldest anonymous connection, so that silent connections
  /// cannot lock out the back end or a health probe.
  bool has_place(http_port port);

  /// Ends the thread after the running requests, or at `time_limits::stop`.
  void begin_stop();

private:
  void tick_arrivals();
  void await_end();

  http_shared shared_;
  scheduling::processor_meter meter_;
  std::vector<std::weak_ptr<http_connection>> open_;
  std::chrono::steady_clock::time_point stop_at_;
  // Destroyed before the members above, because its handlers own connections.
  boost::asio::io_context io_{1};
  boost::asio::steady_timer tick_{io_};
  boost::asio::steady_timer arrival_timer_{io_};
  std::thread thread_;
};

} // namespace jindou::actors::http
