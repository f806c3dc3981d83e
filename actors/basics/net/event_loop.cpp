#include "actors/basics/net/event_loop.hpp"

#include "messages/scheduling/processor_time.hpp"

#include <boost/asio/executor_work_guard.hpp>

#include <chrono>
#include <pthread.h>
#include <thread>

namespace jindou::actors {

struct event_loop::parts {
  void run(const std::function<std::int64_t()>& step,
           void (*report)(const std::exception&),
           scheduling::processor_meter meter) {
    constexpr int tasks_per_step_max = 64;
    auto stay = boost::asio::make_work_guard(io);
    for (std::int64_t wait_ms = 0; !io.stopped();)
      try {
        io.run_one_for(std::chrono::milliseconds{wait_ms});
        for (int i = 0; i < tasks_per_step_max && io.poll_one() != 0; ++i)
          continue;
        wait_ms = step();
        meter.update();
      } catch (const std::exception& e) {
        report(e);
        wait_ms = 1'000;
      }
  }

  boost::asio::io_context io{1};
  std::shared_ptr<asio_gate> gate = std::make_shared<asio_gate>(io);
  std::thread thread;
};

event_loop::event_loop() : parts_(std::make_unique<parts>()) {
  // nop
}

event_loop::~event_loop() {
  stop();
}

void event_loop::start(const char* name, std::function<std::int64_t()> step,
                       void (*report)(const std::exception&),
                       scheduling::busy_time_ptr time) {
  parts_->thread
    = std::thread{[this, report, f = std::move(step), to = std::move(time)] {
        parts_->run(f, report, scheduling::processor_meter{to});
      }};
  pthread_setname_np(parts_->thread.native_handle(), name);
}

void event_loop::stop() {
  parts_->io.stop();
  if (parts_->thread.joinable())
    parts_->thread.join();
  // A task that is still running can make timers, which needs an open gate.
  parts_->gate->close();
}

executor event_loop::entrance() const {
  return
    [to = parts_->gate](std::function<void()> f) { to->post(std::move(f)); };
}

std::shared_ptr<loop_gate> event_loop::gate() const {
  return parts_->gate;
}

boost::asio::io_context& event_loop::context() const {
  return parts_->io;
}

} // namespace jindou::actors
