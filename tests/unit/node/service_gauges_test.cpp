#include "apps/node/monitoring/service_gauges.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

TEST(service_gauges_test, builds_the_reports_once_for_each_scrape) {
  std::size_t builds = 0;
  metrics stats;
  add_service_gauges(stats, [&builds] {
    std::vector<actors::service_report> res(actors::service_table.size());
    res.back().backlog = ++builds;
    return res;
  });
  for (const std::size_t scrape : {1, 2}) {
    double sum = 0;
    for (const auto& x : stats.gauges())
      sum += x.value;
    EXPECT_EQ(builds, scrape);
    EXPECT_EQ(sum, static_cast<double>(scrape));
  }
}

} // namespace jindou::app
