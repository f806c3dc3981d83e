#include "cluster/link/dial_schedule.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster::link {
namespace {

/// Node 3, whose `cluster.members` names the nodes 1, 3 and 4.
class dial_schedule_test : public testing::Test {
protected:
  /// Returns the hosts that are dialled in `ticks` ticks. All attempts fail.
  std::string dials(std::uint32_t ticks) {
    std::string res;
    for (; ticks > 0; --ticks)
      for (const auto& x : aut.tick(now)) {
        res += x.host + ' ';
        aut.ended(x.node);
      }
    return res;
  }

  void list(std::vector<listed_member> all) {
    now.list
      = std::make_shared<const member_list>(member_list{1, "", std::move(all)});
    now.may_probe = true;
  }

  dial_schedule aut{3, {{1, "own1", 1}, {3, "own3", 1}, {4, "own4", 1}}};
  dial_schedule::view now{nullptr, true, false};
  listed_member first{{1, "list1", 1}}, second{{2, "list2", 1}};
};

TEST_F(dial_schedule_test, dials_lower_ids_and_slows_down) {
  now.linked = false;
  EXPECT_EQ(dials(2), "own1 own1 ");
  EXPECT_FALSE(aut.keeps_failing(1));
  EXPECT_EQ(dials(58).find("own4"), std::string::npos);
  EXPECT_EQ(dials(8), "own1 own1 ");
  EXPECT_TRUE(aut.keeps_failing(1));
}

TEST_F(dial_schedule_test, prefers_its_own_address_unless_one_was_chosen) {
  list({first, second});
  EXPECT_EQ(dials(1), "own1 list2 ");
  first.address_chosen = true;
  second.state = member_state::lost;
  list({first, second});
  EXPECT_EQ(dials(3), "list1 own1 list1 ");
}

TEST_F(dial_schedule_test, uses_a_new_address_only_after_the_link_has_ended) {
  ASSERT_EQ(aut.tick(now).size(), 1u);
  aut.linked(1);
  first.address_chosen = true;
  list({first});
  EXPECT_EQ(dials(9), "");
  aut.ended(1);
  EXPECT_EQ(dials(1), "list1 ");
}

TEST_F(dial_schedule_test, tries_other_nodes_rarely_and_only_without_a_link) {
  list({{{3, "list3", 1}}, {{5, "list5", 1}}});
  EXPECT_EQ(dials(50), "");
  now.linked = false;
  EXPECT_EQ(dials(dial_schedule::search_ticks - 1), "");
  EXPECT_EQ(dials(2), "own1 own4 list5 ");
}

} // namespace
} // namespace jindou::cluster::link
