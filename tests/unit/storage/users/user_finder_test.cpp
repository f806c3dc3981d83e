#include "storage/chat/users/scans/user_finder.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

struct user_finder_test : testing::Test, test::erasure_world {
  using uid_list = std::vector<std::string>;

  user_finder_test() {
    raise_level();
  }

  user_finder& find(const uid_list& uids,
                    std::size_t total_max = user_finder::places_total_max) {
    node.save_to_tables();
    finder.reset();
    scanned.emplace(node.connect());
    finder.emplace(*scanned, 1, uids, total_max);
    while (finder->busy())
      EXPECT_TRUE(finder->step());
    return *finder;
  }

  /// Returns those of `uids` that need a walk.
  uid_list found_among(uid_list uids, bool first_round = true) {
    const auto& all = find(uids);
    std::erase_if(uids, [&](const auto& x) {
      return all.has_found_nothing(x, first_round);
    });
    return uids;
  }

  void join(const std::string& room, const uid_list& uids) {
    run(
      command::members_add{{2, room}, command::list::subscriber, false, uids});
    run(command::pending_drop{0, UINT32_MAX}); // as the leader does
  }

  std::optional<scanned_store> scanned;
  std::optional<user_finder> finder;
};

} // namespace

TEST_F(user_finder_test, finds_a_user_whom_only_a_note_names) {
  for (int i = 0; i < 1'200; ++i) {
    run(command::control_put{"stream/" + std::to_string(i),
                             R"({"from_uid":"anna"})"});
  }
  run(command::control_put{"stream/z", R"({"a":1,"from_uid":"q\"uote"})"});
  run(command::control_put{"synced/ben", "x"});
  run(command::control_put{"sweep/ann", R"({"from_uid":"ann"})"});
  join("team", {"cid"});
  EXPECT_EQ(found_among({"an", "ann", "anna", "annab", "be", "ben", "cid", "q",
                         "q\"uote"}),
            (uid_list{"anna", "ben", "cid", "q\"uote"}));
}

TEST_F(user_finder_test, rules_nobody_out_before_senders_were_recorded) {
  node.sql("REPLACE INTO store_meta VALUES('unnoted_to', 1)");
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(found_among({"ann"}), uid_list{"ann"});
  EXPECT_EQ(found_among({"ann"}, false), uid_list{});
}

TEST_F(user_finder_test, postpones_the_last_users_beyond_its_limit) {
  const uid_list uids{"z", "a", "y", "b", "x", "c"};
  for (int i = 0; i < 10; ++i)
    join("room" + std::to_string(i), uids);
  const auto& all = find(uids, 35);
  for (std::size_t i = 0; i < uids.size(); ++i) {
    EXPECT_EQ(all.is_postponed(uids[i]), i >= 3) << i;
    EXPECT_EQ(all.places_of(uids[i]).value_or(user_places{}).size(),
              i < 3 ? 10U : 0U);
    EXPECT_FALSE(all.has_found_nothing(uids[i], false));
  }
}

} // namespace jindou::storage
