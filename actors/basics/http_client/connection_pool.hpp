#pragma once

#include "actors/basics/http_client/http_request.hpp"

#include <deque>
#include <list>
#include <memory>
#include <optional>

namespace jindou::actors::outbound {

/// An HTTP connection to one origin. It carries one request at a time.
class connection {
public:
  virtual ~connection() = default;

  /// Sends `request` and passes the response to `done`. A new connection
  /// connects first. `done` may be called before this function returns.
  /// `request` must stay valid until then, or until `close`.
  virtual void exchange(const http_request& request, response_fun done) = 0;

  /// Closes the connection. No callback is called afterwards.
  virtual void close() = 0;

  virtual bool closed() const = 0;
};

/// Assigns requests to a limited number of connections in arrival order. Every
/// request gets a response or a failure by its deadline. Pure.
class connection_pool {
public:
  /// The maximum number of requests that wait for a connection. With this
  /// limit, 10,000 users can each have one SEND that waits for the `msg.veto`
  /// webhook.
  static constexpr std::size_t waiting_max = 10'000;
  static constexpr std::size_t waiting_bytes_max = 64 << 20;
  /// An idle connection is closed after this time. It is shorter than the
  /// minute after which load balancers drop idle connections.
  static constexpr std::int64_t idle_ms_max = 30'000;

  using dial_fun = std::function<std::shared_ptr<connection>(const url&)>;

  struct request {
    std::shared_ptr<const http_request> what;
    response_fun done;
    /// If set, it is called just before the request gets its connection. It may
    /// move the deadline.
    std::function<void()> on_begin = {};
  };

  connection_pool(dial_fun dial, std::size_t connections_max);

  /// Queues a request. The callback of an earlier request may call it if that
  /// request has received a response.
  void add(request x);

  /// Closes all current connections, each as soon as it is idle.
  void retire_connections();

  /// Completes finished and expired requests, and starts waiting ones. Returns
  /// the number of milliseconds after which it must be called again if no other
  /// event occurs.
  std::int64_t step(std::int64_t now_ms);

private:
  struct slot {
    std::string origin;
    std::optional<request> current;
    std::shared_ptr<connection> line;
    std::optional<response> answer;
    /// The deadline of the current request or, without a request, the time at
    /// which the idle connection is closed.
    std::int64_t until_ms = 0;
    bool retired = false;
  };

  static void settle(slot& x, std::int64_t now_ms);
  void expire_waiting(std::int64_t now_ms);
  slot* slot_for(const url& to);
  static void begin(slot& x);

  dial_fun dial_;
  std::size_t connections_max_;
  std::list<slot> slots_;
  std::deque<request> waiting_;
  std::size_t waiting_bytes_ = 0;
  std::int64_t next_expiry_ms_ = 0;
};

} // namespace jindou::actors::outbound
