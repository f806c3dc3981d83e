#include "storage/backup/base/store_copier.hpp"
#include "tests/support/store_driver.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

class store_copier_test : public testing::Test {
protected:
  static constexpr std::uint64_t light_step_bytes = 256 << 10;

  void SetUp() override {
    driver.open();
    ASSERT_NO_FATAL_FAILURE(flush(4 << 20));
    order->path = backups / "store.db";
    ASSERT_TRUE(queue.put(order));
    ASSERT_TRUE(step());
  }

  void flush(std::size_t bytes) {
    const std::vector payloads(bytes >> 10, std::string(1 << 10, 'x'));
    ASSERT_TRUE(driver.flush({driver.append(1, payloads)}));
  }

  bool step() {
    return copier.step(*driver.store, queue, now += store_copier::interval);
  }

  std::uint64_t copied_bytes() const {
    return order->bytes_total - order->bytes_left;
  }

  test::temp_folder folder, backups;
  test::store_driver driver{folder.path()};
  copy_order_ptr order = std::make_shared<copy_order>();
  copy_queue queue;
  store_copier copier;
  store_copier::time_point now;
};

} // namespace

TEST_F(store_copier_test, takes_small_steps_under_a_light_load) {
  EXPECT_EQ(copied_bytes(), light_step_bytes);
  flush(1 << 10);
  ASSERT_TRUE(step());
  EXPECT_EQ(copied_bytes(), 2 * light_step_bytes);
}

TEST_F(store_copier_test, ends_before_large_flushes_have_doubled_the_store) {
  const auto first_bytes = order->bytes_total.load();
  for (;;) {
    const auto copied = copied_bytes();
    const auto before = driver.store->pages_written();
    flush(1 << 20);
    const auto written = driver.store->pages_written() - before;
    if (!step())
      break;
    ASSERT_EQ((copied_bytes() - copied) / driver.store->page_bytes(),
              2 * written);
    ASSERT_LT(order->bytes_total, 2 * first_bytes);
  }
  EXPECT_GT(order->bytes_total, first_bytes);
  EXPECT_TRUE(order->done.get_future().get());
}

} // namespace jindou::storage
