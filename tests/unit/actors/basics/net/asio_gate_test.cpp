#include "actors/basics/net/asio_gate.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::actors {
namespace {

class asio_gate_test : public testing::Test {
protected:
  std::function<void()> task(char name) {
    return [this, name] { ran += name; };
  }

  const std::string& run() {
    io.restart();
    io.poll();
    return ran;
  }

  std::string ran;
  boost::asio::io_context io;
  asio_gate gate{io};
};

TEST_F(asio_gate_test, runs_held_tasks_before_a_later_posted_one) {
  gate.hold(task('a'));
  gate.hold(task('b'));
  EXPECT_EQ(run(), "");
  gate.post(task('c'));
  gate.hold(task('d'));
  EXPECT_EQ(run(), "abc");
  gate.release_held();
  EXPECT_EQ(run(), "abcd");
}

TEST_F(asio_gate_test, holds_a_limited_number_of_tasks) {
  for (std::size_t i = 0; i <= asio_gate::held_max; ++i)
    gate.hold(task('a'));
  EXPECT_EQ(run().size(), asio_gate::held_max);
}

TEST_F(asio_gate_test, takes_no_task_after_close) {
  gate.hold(task('a'));
  gate.close();
  gate.hold(task('b'));
  gate.post(task('c'));
  gate.release_held();
  EXPECT_EQ(run(), "a");
}

} // namespace
} // namespace jindou::actors
