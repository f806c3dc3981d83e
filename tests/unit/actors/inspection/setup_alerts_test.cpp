#include "actors/inspection/alerts/setup_alerts.hpp"
#include "tests/unit/actors/inspection/fake_cluster.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {

TEST(setup_alerts_test, names_each_option_that_differs_on_a_running_member) {
  auto cluster = test::fake_cluster();
  cluster.profile = std::make_shared<member_profile>(
    member_profile{{{"a", "1", 1}, {"b", "2", 2}, {"new", "3", 3}}});
  cluster.members[1].profile = std::make_shared<member_profile>(
    member_profile{{{"a", "1", 1}, {"b", "9", 9}}});
  const auto all = differing_options(cluster);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(all[0].what, "b");
  cluster.members[1].alive = false;
  EXPECT_TRUE(differing_options(cluster).empty());
}

TEST(setup_alerts_test, warns_14_days_before_a_certificate_expires) {
  const auto all = expiring_certificates(
    {{"over", 1}, {"soon", 1'209'609}, {"later", 1'209'610}}, 10);
  ASSERT_EQ(all.size(), 2U);
  EXPECT_EQ(all[0].what, "over");
  EXPECT_EQ(all[1].what, "soon");
}

} // namespace jindou::actors::inspection
