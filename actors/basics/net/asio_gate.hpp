#pragma once

#include "actors/basics/net/loop_gate.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include <chrono>
#include <functional>
#include <memory>
#include <mutex>
#include <vector>

namespace jindou::actors {

/// The gate of an Asio event loop. Its coroutines must never block the thread.
class asio_gate final : public loop_gate {
public:
  /// This many held tasks wake the loop.
  static constexpr std::size_t held_max = 64;

  explicit asio_gate(boost::asio::io_context& io) : io_(&io) {
    // nop
  }

  void post(std::function<void()> f) override;

  /// Like `post`, but does not wake the loop. The task is held until the next
  /// `post` or `release_held`, so all tasks keep their order.
  void hold(std::function<void()> f);

  /// Posts the held tasks. An `event_loop` does this before each step.
  void release_held();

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
  void post_held();

  std::mutex mx_;
  boost::asio::io_context* io_;
  std::vector<std::function<void()>> held_;
};

} // namespace jindou::actors
