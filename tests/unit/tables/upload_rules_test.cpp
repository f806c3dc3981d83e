#include "messages/chat/files/upload_row.hpp"
#include "tests/unit/storage/erasure/erasure_world.hpp"

#include <cstdint>

// Tests the daily limits for uploads.

namespace jindou::test {

namespace {

struct upload_rules_test : testing::Test, erasure_world {
  static constexpr std::uint64_t day_ms = 86'400'000;

  upload_rules_test() {
    raise_level();
    node.make.head().time = 20'000 * day_ms;
  }

  errc charge(const char* uid, std::uint64_t bytes) {
    return run(command::upload_charge{uid, bytes, 100, 3}).error;
  }
};

TEST_F(upload_rules_test, counts_only_the_accepted_uploads_of_each_user) {
  EXPECT_EQ(charge("ann", 60), errc::none);
  EXPECT_EQ(charge("ann", 41), errc::too_large);
  EXPECT_EQ(charge("ann", UINT64_MAX), errc::too_large);
  EXPECT_EQ(charge("ben", 100), errc::none);
  node.state_checkpoint();
  EXPECT_EQ(charge("ann", 40), errc::none);
  EXPECT_EQ(charge("ann", 0), errc::none);
  EXPECT_EQ(charge("ann", 0), errc::too_large);
  EXPECT_EQ(run(command::upload_charge{"ann", 500}).error, errc::none);
}

TEST_F(upload_rules_test, starts_again_on_another_day) {
  EXPECT_EQ(charge("ann", 100), errc::none);
  node.make.head().time += day_ms - 1;
  EXPECT_EQ(charge("ann", 1), errc::too_large);
  ++node.make.head().time;
  EXPECT_EQ(charge("ann", 100), errc::none);
  node.make.head().time -= 400 * day_ms; // A wrong clock was corrected.
  EXPECT_EQ(charge("ann", 100), errc::none);
}

TEST_F(upload_rules_test, refunds_only_the_bytes_of_the_same_day_and_user) {
  EXPECT_EQ(charge("ann", 100), errc::none);
  run(command::upload_refund{"ann", 19'999, 50});
  run(command::upload_refund{"ben", 20'000, 50});
  EXPECT_EQ(charge("ann", 1), errc::too_large);
  run(command::upload_refund{"ann", 20'000, 50});
  EXPECT_EQ(charge("ann", 51), errc::too_large);
  EXPECT_EQ(charge("ann", 50), errc::none);
  run(command::upload_refund{"ann", 20'000, 500});
  EXPECT_EQ(charge("ann", 101), errc::too_large);
  EXPECT_EQ(charge("ann", 100), errc::none);
  EXPECT_EQ(charge("ann", 0), errc::too_large) << "each upload still counts";
}

} // namespace

} // namespace jindou::test
