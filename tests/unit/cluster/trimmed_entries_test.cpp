#include "messages/catalog/command.hpp"
#include "tests/unit/cluster/member_world.hpp"

#include <gtest/gtest.h>

// Trimmed entries can hold erased text, so no replica may get them any more.

namespace jindou::cluster {

namespace {

/// The leaders have the whole log in memory.
class trimmed_entries_test : public ::testing::Test {
protected:
  void start() {
    world.form_cluster();
    world.propose(1, 1, {"a"});
    world.settle();
  }

  void trim() {
    const auto to = world[1].host->core_of(1)->last();
    byte_vector rec;
    command::encode(command::log_trim{to}, rec);
    const auto body = byte_span{rec}.subspan(record::head_bytes);
    const auto done = world.propose(1, 1, {std::string{as_text(body)}},
                                    command::log_trim::declared.code);
    world.run(500);
    ASSERT_EQ(*done, errc::none);
    world[1].trimmed = world[2].trimmed = to;
  }

  void replace_node_3() {
    world.kill(3);
    world.wipe(3);
    world.run(3'000);
    ASSERT_EQ(world.change(1, {member_request::what::replace, 3}), "");
    world.start(3);
    world.run(5'000);
    ASSERT_EQ(world.members(3, 1), "123");
  }

  bool has_snapshot_of_group_1() {
    return std::ranges::any_of(world[3].alarms, [](const host_alarm& x) {
      return x.kind == host_alarm::what::snapshot_installed && x.group == 1;
    });
  }

  test::member_world world{3, {}, test::first_data::none};
};

} // namespace

TEST_F(trimmed_entries_test, a_new_member_replays_a_short_log_without_trims) {
  start();
  replace_node_3();
  EXPECT_FALSE(has_snapshot_of_group_1());
}

TEST_F(trimmed_entries_test, reached_a_new_member_from_the_leaders_memory) {
  start();
  trim();
  replace_node_3();
  EXPECT_TRUE(has_snapshot_of_group_1());
}

TEST_F(trimmed_entries_test, reached_a_member_that_was_absent) {
  start();
  world.kill(3);
  world.run(3'000);
  world.propose(1, 1, {"b"});
  world.settle();
  trim();
  world.start(3);
  world.run(5'000);
  EXPECT_TRUE(has_snapshot_of_group_1());
}

} // namespace jindou::cluster
