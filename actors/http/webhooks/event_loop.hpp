#pragma once

#include <cstdint>
#include <functional>
#include <memory>

namespace boost::asio {
class io_context;
} // namespace boost::asio

namespace jindou::actors::webhooks {

/// Runs a task in some thread, never within the call.
using executor = std::function<void(std::function<void()>)>;

/// A thread that works off tasks and sockets.
class event_loop {
public:
  event_loop();
  event_loop(const event_loop&) = delete;
  ~event_loop();

  /// Calls `step` behind whatever has happened, at the latest after as many
  /// milliseconds as it has returned.
  void start(const char* name, std::function<std::int64_t()> step);

  /// Waits for the end of the thread.
  void stop();

  /// The way in, from any thread. Leads nowhere after `stop`.
  executor entrance() const;

  boost::asio::io_context& context() const;

private:
  struct parts;

  std::unique_ptr<parts> parts_;
};

} // namespace jindou::actors::webhooks
