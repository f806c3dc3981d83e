#pragma once

#include "actors/basics/net/asio_gate.hpp"
#include "actors/node_api/node_call.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>

#include <memory>
#include <optional>
#include <stop_token>
#include <utility>

namespace jindou::actors {

/// Lets a thread that has no event loop use the node API. Background tasks have
/// such threads, because they also block on the disk. Only one thread at a time
/// may use the object.
class call_loop {
public:
  explicit call_loop(node_port& port);
  call_loop(const call_loop&) = delete;
  ~call_loop();

  /// Begins a new call.
  node_call call(node_call::clock::duration timeout
                 = limits::request_deadline) const {
    return {port_, gate_, timeout};
  }

  /// Blocks until `task` has ended, and returns its result.
  template <class T>
  T run(waiting<T> task) {
    std::optional<T> res;
    start(store_result(std::move(task), res));
    while (!res)
      io_.run_one();
    return *std::move(res);
  }

  /// Starts `task`. It proceeds whenever the thread is in `run` or
  /// `idle_until`.
  void start(waiting<void> task) const {
    gate_->start(std::move(task));
  }

  /// Returns the way from other threads to this loop.
  const std::shared_ptr<asio_gate>& gate() const {
    return gate_;
  }

  /// Blocks until `time`. Returns false as soon as a stop is requested.
  bool idle_until(node_call::clock::time_point time,
                  const std::stop_token& stop);

private:
  template <class T>
  static waiting<void> store_result(waiting<T> task, std::optional<T>& to) {
    auto res = co_await std::move(task);
    to.emplace(std::move(res));
  }

  node_port& port_;
  boost::asio::io_context io_{1};
  std::shared_ptr<asio_gate> gate_ = std::make_shared<asio_gate>(io_);
  /// It never expires, so the loop always has work. It also makes the loop open
  /// its file descriptors at the start, when some are certainly free.
  boost::asio::steady_timer forever_{io_, node_call::clock::time_point::max()};
};

} // namespace jindou::actors
