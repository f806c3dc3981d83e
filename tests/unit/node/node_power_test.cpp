#include "tests/support/caught_lines.hpp"
#include "tests/support/number_of.hpp"
#include "tests/support/seed.hpp"
#include "tests/unit/node/power_life.hpp"

#include <gtest/gtest.h>

namespace jindou::test {

namespace {

constexpr int cuts_per_life = 4;

std::uint64_t first_seed() {
  return drawn_seed("JINDOU_POWER_SEED");
}

} // namespace

TEST(node_power_test, has_what_it_acknowledged_when_the_power_comes_back) {
  caught_lines quiet; // each cut is an error of the disk to the node
  auto first = first_seed();
  auto rounds = number_of("JINDOU_POWER_ROUNDS", 25);
  std::size_t messages = 0, acknowledged = 0;
  for (std::uint64_t i = 0; i < rounds; ++i) {
    SCOPED_TRACE("JINDOU_POWER_SEED=" + std::to_string(first + i));
    power_life aut{first + i};
    aut.run(cuts_per_life);
    for (auto& x : aut.ledger().complaints())
      ADD_FAILURE() << x;
    ASSERT_EQ(aut.ledger().faults(), 0U);
    messages += aut.ledger().messages();
    acknowledged += aut.ledger().acknowledgements();
  }
  std::printf("%llu lives from seed %llu on: %zu messages, %zu acknowledged\n",
              static_cast<unsigned long long>(rounds),
              static_cast<unsigned long long>(first), messages, acknowledged);
  EXPECT_GT(acknowledged, 0U);
  EXPECT_LT(acknowledged, messages) << "no cut met a message";
}

TEST(node_power_test, would_notice_a_disk_that_does_not_sync) {
  caught_lines quiet;
  auto first = first_seed();
  std::size_t faults = 0;
  for (std::uint64_t i = 0; i < 5 && faults == 0; ++i) {
    power_life aut{first + i};
    aut.disk().ignore_syncs(true);
    aut.run(cuts_per_life);
    faults = aut.ledger().faults();
  }
  EXPECT_GT(faults, 0U) << "seed " << first;
}

} // namespace jindou::test
