// What a node tells the service manager that started it.

#include "tests/e2e/support/node_process.hpp"
#include "tests/support/notify_socket.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <memory>

using namespace jindou::test;

TEST(service_notice_test, says_ready_alive_and_stopping) {
  notify_socket manager;
  setenv("WATCHDOG_USEC", "200000", 1);
  auto node = std::make_unique<node_process>(std::vector<std::string>{});
  unsetenv("WATCHDOG_USEC");
  EXPECT_EQ(manager.next().find("READY=1"), 0u);
  for (int i = 0; i < 3; ++i)
    EXPECT_EQ(manager.next(), "WATCHDOG=1");
  node = nullptr; // SIGTERM; checks that it ends with 0
  auto last = manager.next();
  while (last == "WATCHDOG=1") // those that were under way
    last = manager.next();
  EXPECT_EQ(last.find("STOPPING=1"), 0u);
}
