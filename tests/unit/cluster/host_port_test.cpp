#include "cluster/host_port.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(host_port_test, wakes_the_actor_once_for_all_queued_inputs) {
  host_port x;
  auto wakes = 0;
  x.open([&] { ++wakes; });
  x.link({});
  x.receive({});
  EXPECT_EQ(x.take().size(), 2U);
  EXPECT_EQ(wakes, 1);
  x.receive({});
  EXPECT_EQ(wakes, 2);
}

TEST(host_port_test, fails_requests_with_lost_after_close) {
  host_port x;
  std::vector<errc> answers;
  auto keep = [&](result<void> y) { answers.push_back(y.error()); };
  x.hand_over(make_reply<void>(keep));
  x.close();
  x.hand_over(make_reply<void>(keep));
  EXPECT_EQ(answers, std::vector(2, errc::lost));
}

} // namespace jindou::cluster
