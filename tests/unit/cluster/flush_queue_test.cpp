#include "cluster/flush_queue.hpp"

#include <gtest/gtest.h>

namespace jindou::cluster {

TEST(flush_queue_test, repeats_the_member_list_after_a_full_disk) {
  flush_queue queue{{}, true};
  log_job job;
  job.member_list = shared_bytes{byte_vector(7)};
  queue.add(job);
  ASSERT_TRUE(queue.next());
  queue.failed();
  const auto repeated = queue.again().value_or(flush_queue::notes{});
  ASSERT_EQ(repeated.size(), 1U);
  EXPECT_EQ(repeated.front().job.member_list.size(), 7U);
}

} // namespace jindou::cluster
