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

TEST_F(asio_gate_test, takes_no_task_after_close) {
  gate.post(task('a'));
  gate.close();
  gate.post(task('b'));
  EXPECT_EQ(run(), "a");
}

} // namespace
} // namespace jindou::actors
