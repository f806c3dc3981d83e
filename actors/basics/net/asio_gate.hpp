#pragma once

#include "actors/basics/net/loop_gate.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>

namespace jindou::actors {

/// The gate of an Asio event loop. Its coroutines must never block the thread.
class asio_gate final : public loop_gate {
public:
  explicit asio_gate(boost::asio::io_context& io) : io_(&io) {
    // nop
  }

  void post(std::function<void()> f) override;

  clock::time_point now() const override {
    return clock::now();
  }

  void post_after(std::chrono::nanoseconds delay,
                  std::function<void()> f) override;
  std::unique_ptr<loop_timer> make_timer(clock::time_point deadline) override;
  void start(waiting<void> task) override;

  /// Drops all later tasks. Call it before the loop is destroyed.
  void close();

private:
  std::mutex mx_;
  boost::asio::io_context* io_;
};

} // namespace jindou::actors
