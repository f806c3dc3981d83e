#include "actors/basics/net/event_loop.hpp"

#include <boost/asio/io_context.hpp>
#include <gtest/gtest.h>

#include <cstdint>
#include <exception>
#include <latch>
#include <thread>

namespace jindou::actors {
namespace {

TEST(event_loop_test, lets_a_running_task_make_a_timer_during_the_stop) {
  event_loop loop;
  std::latch running{1};
  bool has_timer = false;
  loop.start(
    "test", [] { return std::int64_t{1'000}; }, [](const std::exception&) {});
  loop.gate()->post([&] {
    running.count_down();
    while (!loop.context().stopped())
      std::this_thread::yield();
    has_timer = loop.gate()->make_timer(loop.gate()->now()) != nullptr;
  });
  running.wait();
  loop.stop();
  EXPECT_TRUE(has_timer);
}

} // namespace
} // namespace jindou::actors
