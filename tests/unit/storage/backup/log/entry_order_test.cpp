#include "storage/backup/log/entry_order.hpp"
#include "storage/backup/log/entry_queue.hpp"
#include "tests/unit/storage/backup/log/committed_runs.hpp"

#include <gtest/gtest.h>

namespace jindou::storage::backup_log {

TEST(entry_order_test, drops_the_entries_that_a_start_applies_again) {
  const auto all = continuation(
    {5, 9}, {committed_run(0, 3, 7, 10), committed_run(1, 8, 9, 11)}, {2, 7},
    20);
  EXPECT_EQ(text_of_runs(*all), "0:6-7@10 ");
  EXPECT_EQ(record::peek(all->front().records.front().span()).index, 6U);
}

TEST(entry_order_test, leaves_holes_for_entries_that_did_not_arrive) {
  const auto all = continuation(
    {5, 9}, {committed_run(0, 6, 6, 10), committed_run(0, 9, 9, 11)}, {0, 11},
    20);
  EXPECT_EQ(text_of_runs(*all), "0:6-6@10 0:7-8@11? 0:9-9@11 1:10-11@20? ");
}

TEST(entry_order_test, gives_up_beyond_the_limit_of_holes) {
  EXPECT_TRUE(continuation({1, 1}, {}, {holes_max, 2}, 20));
  EXPECT_FALSE(continuation({1, 1}, {}, {holes_max, 3}, 20));
  EXPECT_FALSE(continuation({1}, {}, {1ULL << 41}, 20));
}

TEST(entry_order_test, dates_entries_back_but_never_forward) {
  std::vector all{committed_run(0, 2, 2, 30), committed_run(1, 2, 2, 10),
                  committed_run(1, 3, 3, 900), committed_run(0, 3, 3, 20)};
  for (auto& x : all)
    x.time_ms = 50;
  EXPECT_EQ(text_of_runs(dated_back(all)),
            "1:2-2@10 0:2-2@30 0:3-3@30 1:3-3@50 ");
}

TEST(entry_order_test, lets_no_time_go_back) {
  const auto all
    = batches_of({committed_run(0, 2, 2, 5), committed_run(0, 3, 3, 30),
                  committed_run(1, 2, 2, 20)},
                 10, 25);
  ASSERT_EQ(all.size(), 1U);
  EXPECT_EQ(text_of_runs(all[0].runs), "0:2-2@10 0:3-3@30 1:2-2@30 ");
  EXPECT_EQ(all[0].time_ms, 30U);
}

TEST(entry_order_test, splits_a_large_run_into_batches) {
  entry_run large{0, 2, 10, {}};
  for (record::log_index i = 2; i <= 6; ++i)
    large.records.emplace_back(committed_record(0, i, 10, 600'000));
  std::string found;
  for (const auto& x : batches_of({large}, 0, 20))
    found += text_of_runs(x.runs) + std::to_string(x.time_ms) + ';';
  EXPECT_EQ(found, "0:2-3@10 10;0:4-5@10 10;0:6-6@10 20;");
}

TEST(entry_queue_test, drops_its_entries_at_its_limit) {
  entry_queue queue;
  const shared_bytes large{byte_vector(entry_queue::bytes_max / 3)};
  for (record::log_index i = 1; i <= 4; ++i) {
    queue.add({0, i, 10, {large}});
    EXPECT_LE(queue.bytes(), entry_queue::bytes_max);
  }
  EXPECT_EQ(text_of_runs(queue.take().runs), "0:3-3@10 0:4-4@10 ");
}

TEST(entry_queue_test, settles_a_ticket_only_with_all_earlier_entries) {
  entry_queue queue;
  EXPECT_FALSE(queue.is_settled(queue.hurry())) << "a crash can leave entries";
  const auto first = queue.take();
  queue.add(committed_run(0, 2, 2, 10));
  const auto ticket = queue.hurry();
  queue.settle(first.up_to);
  EXPECT_TRUE(queue.is_awaited());
  const auto second = queue.take();
  queue.add(committed_run(0, 3, 3, 10));
  queue.settle(second.up_to);
  EXPECT_TRUE(queue.is_settled(ticket));
  EXPECT_FALSE(queue.is_awaited());
  EXPECT_FALSE(queue.is_all_settled());
}

} // namespace jindou::storage::backup_log
