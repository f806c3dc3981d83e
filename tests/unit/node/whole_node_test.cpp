#include "configs/src/logging/logging.hpp"
#include "tests/support/caught_lines.hpp"
#include "tests/unit/node/whole_node.hpp"

#include <cstdio>

namespace jindou {

namespace {

using namespace std::chrono_literals;
using test::stuck_turn;
using test::whole_node;

class whole_node_test : public testing::Test {
protected:
  test::temp_folder folder;
  configs::options options = whole_node::small(folder.path());
};

} // namespace

// The sweeper comes by once a second, early or late: one that was told nothing
// would report a turn of one second.
TEST_F(whole_node_test, tells_the_sweeper_how_long_a_handler_may_take) {
  options.scheduler.handler_time = 3s;
  test::caught_lines lines;
  whole_node node{options};
  stuck_turn ann{node, "ann"};
  auto line = lines.wait_for("[turn-overdue]");
  auto ms = 0U;
  ASSERT_EQ(std::sscanf(
              line.c_str(),
              "[turn-overdue] user ann has been in one scheduler run for %u ms",
              &ms),
            1)
    << line;
  EXPECT_GE(ms, 3'000U);
}

TEST_F(whole_node_test, takes_over_the_levels_of_the_log) {
  test::caught_lines lines;
  whole_node node{options};
  for (auto& room : configs::log_rooms())
    spdlog::register_logger(std::make_shared<spdlog::logger>(room));
  options.log.level = "off";
  (*node).reload(options);
  EXPECT_EQ(spdlog::get("node")->level(), spdlog::level::off);
  options.log_levels.storage = "trace";
  options.log_levels.cluster = "debug";
  options.log_levels.actors = "warn";
  options.log_levels.node = "error";
  (*node).reload(options);
  EXPECT_EQ(spdlog::get("storage")->level(), spdlog::level::trace);
  EXPECT_EQ(spdlog::get("cluster")->level(), spdlog::level::debug);
  EXPECT_EQ(spdlog::get("actors")->level(), spdlog::level::warn);
  EXPECT_EQ(spdlog::get("node")->level(), spdlog::level::err);
  EXPECT_EQ(lines.with("[option-changed]").size(), 5U);
  for (auto& room : configs::log_rooms())
    spdlog::drop(room);
}

TEST_F(whole_node_test, does_not_live_while_its_actors_are_stuck) {
  whole_node node{options};
  EXPECT_TRUE((*node).lives()) << "nothing was asked of it yet";
  {
    stuck_turn ann{node, "ann"};
    (void)(*node).lives(); // may find that the first tick came through
    EXPECT_FALSE((*node).lives());
    EXPECT_FALSE((*node).lives());
  }
  auto limit = std::chrono::steady_clock::now() + 1min;
  auto lives = [&] {
    while (!(*node).lives())
      if (std::chrono::steady_clock::now() > limit)
        return false;
    return true;
  };
  EXPECT_TRUE(lives());
}

} // namespace jindou
