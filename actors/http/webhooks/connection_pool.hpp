#pragma once

#include "actors/http/webhooks/hook.hpp"
#include "actors/http/webhooks/url.hpp"
#include "messages/basics/bytes.hpp"

#include <deque>
#include <list>
#include <memory>
#include <optional>

namespace jindou::actors::webhooks {

/// Carries one request at a time to one origin.
class connection {
public:
  virtual ~connection() = default;

  /// Connects first, if it is new. `done` may be called within this call.
  virtual void exchange(shared_bytes request, response_fun done) = 0;

  /// Calls nobody back any more.
  virtual void close() = 0;

  virtual bool closed() const = 0;
};

/// Shares a bounded number of connections among requests, in the order in which
/// they came, and answers each by its deadline. Pure.
class connection_pool {
public:
  /// One SEND of each of so many users may wait for its verdict.
  static constexpr std::size_t waiting_max = 10'000;
  static constexpr std::size_t waiting_bytes_max = 64 << 20;
  /// Less than the minute after which balancers forget a connection.
  static constexpr std::int64_t idle_ms_max = 30'000;

  using dial_fun = std::function<std::shared_ptr<connection>(const url&)>;

  struct request {
    /// Outlives the pool.
    const url* to = nullptr;
    shared_bytes text;
    std::int64_t deadline_ms = 0;
    response_fun done;
  };

  connection_pool(dial_fun dial, std::size_t connections_max);

  void add(request x);

  /// Ends and begins requests. Returns the milliseconds until it must be called
  /// again, if nothing happens before.
  std::int64_t step(std::int64_t now_ms);

private:
  struct slot {
    std::string origin;
    std::shared_ptr<connection> line;
    std::optional<request> current;
    std::optional<response> answer;
    /// The deadline of the request, or of being idle.
    std::int64_t until_ms = 0;
    bool reused = false;
  };

  void settle(slot& x, std::int64_t now_ms);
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

} // namespace jindou::actors::webhooks
