#include "apps/node/cluster/member_wiring.hpp"
#include "tests/support/edit_options.hpp"

#include <gtest/gtest.h>

namespace jindou::app {

TEST(member_wiring_test, applies_reloaded_snapshot_rate) {
  shared_options config;
  cluster::raft_host_options host;
  slot_map slots;
  slots.cache_validity = std::make_shared<cache_validity>();
  auto peers = std::make_shared<cluster::link::transport_port>();
  join_cluster(host, slots, *peers, {}, config);
  test::edit(config)->cluster.snapshot_rate = 12'345;
  EXPECT_EQ(host.snapshot_rate(), 12'345U);
}

} // namespace jindou::app
