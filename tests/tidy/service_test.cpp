#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

// The packaged service is locked in: what the program needs must be let in.

namespace jindou::tidy {
namespace {

/// Returns the value of a setting in the packaged service, empty if it has
/// none.
std::string setting(const std::string& name) {
  for (auto& line : lines_of(text_of("configs/debian/jindou-node.service")))
    if (starts_with(line, name + "="))
      return line.substr(name.size() + 1);
  return {};
}

TEST(service_test, found_no_address_of_the_machine) {
  ASSERT_TRUE(contains(text_of("apps/node/start/banner/told_address.cpp"),
                       "getifaddrs("));
  auto families = setting("RestrictAddressFamilies");
  EXPECT_TRUE(contains(families, "AF_INET "));
  EXPECT_TRUE(contains(families, "AF_NETLINK")) << "glibc asks the kernel so";
}

TEST(service_test, ended_a_start_that_only_takes_its_time) {
  EXPECT_EQ(setting("TimeoutStartSec"), "infinity");
}

TEST(service_test, said_that_a_faulty_file_was_reloaded) {
  auto first = setting("ExecReload");
  EXPECT_TRUE(contains(first, "--check-config"));
  auto start = setting("ExecStart");
  auto file = start.substr(start.find("--config-file="));
  EXPECT_TRUE(ends_with(first, file));
}

TEST(service_test, restarted_for_ever_with_a_wrong_configuration) {
  EXPECT_EQ(setting("ExecStartPre"), "") << "its exit code prevents no restart";
  EXPECT_TRUE(contains(setting("RestartPreventExitStatus"), "78"));
  // The limit applies only if this many starts fit into the interval.
  ASSERT_EQ(setting("StartLimitIntervalSec"), "2h");
  EXPECT_LT(std::stoi(setting("StartLimitBurst"))
              * std::stoi(setting("RestartSec")),
            2 * 3'600);
}

} // namespace
} // namespace jindou::tidy
