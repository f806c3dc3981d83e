#pragma once

#include "actors/basics/net/asio_gate.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <cstdint>
#include <exception>
#include <functional>
#include <memory>

namespace jindou::actors {

/// Schedules a task on a thread. The task never runs inside the scheduling
/// call.
using executor = std::function<void(std::function<void()>)>;

/// A thread that runs posted tasks and socket I/O.
class event_loop {
public:
  event_loop();
  event_loop(const event_loop&) = delete;
  ~event_loop();

  /// Starts the thread. It calls `step` after each round of tasks or I/O
  /// events. `step` returns the maximum number of milliseconds until its next
  /// call. If a task throws, the thread calls `report` and continues. `time`
  /// gets the processor time of the thread, unless it is null.
  void start(const char* name, std::function<std::int64_t()> step,
             void (*report)(const std::exception&),
             scheduling::busy_time_ptr time = nullptr);

  /// Stops the loop and waits until its thread has exited.
  void stop();

  /// Returns an executor that posts tasks to this loop from any thread. Tasks
  /// that are posted after `stop` are dropped.
  executor entrance() const;

  std::shared_ptr<loop_gate> gate() const;

  boost::asio::io_context& context() const;

private:
  struct parts;

  std::unique_ptr<parts> parts_;
};

} // namespace jindou::actors
