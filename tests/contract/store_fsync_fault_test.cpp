#include "tests/contract/fault_campaign.hpp"
#include "tests/contract/power_campaign.hpp"
#include "tests/support/seed.hpp"

#include <algorithm>
#include <cstdio>

namespace jindou::test {

namespace {

using campaign_run = bool (fault_campaign::*)(fault_campaign::order);

class store_fsync_fault_test : public testing::Test {
protected:
  /// Breaks the first, second ... call of a kind, each in a store of its own.
  /// JINDOU_FAULT_CALLS says how many, and then leaves none out. Step 0 breaks
  /// the first one again and again.
  void break_each(file_kind kind, disk_op op, std::uint64_t step,
                  std::uint64_t times,
                  campaign_run run = &fault_campaign::run) {
    auto seed = drawn_seed();
    auto calls = number_of("JINDOU_FAULT_CALLS", 0);
    if (calls > 0)
      step = std::min<std::uint64_t>(step, 1);
    std::uint64_t met = 0;
    std::uint64_t tried = 0;
    // Behind the last call of its kind nothing is met any more.
    for (std::uint64_t missed = 0;
         tried < std::max(calls, times) && missed < times; ++tried) {
      auto nth = 1 + tried * step;
      SCOPED_TRACE("call " + std::to_string(nth));
      fault_campaign aut{seed + tried};
      auto hit = (aut.*run)({kind, op, nth});
      met += hit ? 1 : 0;
      missed = hit ? 0 : missed + 1;
      ASSERT_FALSE(HasFailure());
    }
    // A start behind a cut may have little to do.
    EXPECT_GT(met, run == &fault_campaign::run ? times / 2 : 0);
    std::printf("%llu of %llu calls broken\n",
                static_cast<unsigned long long>(met),
                static_cast<unsigned long long>(tried));
  }

  void break_each_in_recovery(file_kind kind, disk_op op, std::uint64_t times,
                              std::uint64_t step = 1) {
    break_each(kind, op, step, times, &fault_campaign::run_in_recovery);
  }
};

} // namespace

TEST_F(store_fsync_fault_test, stops_when_a_sync_of_the_log_fails) {
  break_each(file_kind::wal, disk_op::sync, 1, 20);
}

TEST_F(store_fsync_fault_test, stops_when_a_sync_of_the_main_file_fails) {
  break_each(file_kind::main, disk_op::sync, 1, 12);
}

TEST_F(store_fsync_fault_test, stops_when_a_write_of_the_log_fails) {
  break_each(file_kind::wal, disk_op::write, 3, 20);
}

TEST_F(store_fsync_fault_test, stops_when_a_write_of_the_main_file_fails) {
  break_each(file_kind::main, disk_op::write, 7, 12);
}

TEST_F(store_fsync_fault_test, stops_when_a_read_of_the_main_file_fails) {
  break_each(file_kind::main, disk_op::read, 3, 12);
}

TEST_F(store_fsync_fault_test, stops_when_a_read_of_the_log_fails) {
  break_each(file_kind::wal, disk_op::read, 7, 12);
}

TEST_F(store_fsync_fault_test, stops_when_a_size_cannot_be_told) {
  break_each(file_kind::main, disk_op::look, 1, 12);
  break_each(file_kind::wal, disk_op::look, 1, 2);
}

TEST_F(store_fsync_fault_test, stops_when_a_lock_cannot_be_had) {
  break_each(file_kind::main, disk_op::lock, 3, 20);
}

TEST_F(store_fsync_fault_test, refuses_to_start_on_what_it_cannot_open) {
  break_each(file_kind::main, disk_op::open, 1, 2);
  break_each(file_kind::wal, disk_op::open, 1, 2);
}

TEST_F(store_fsync_fault_test, stops_in_recovery_when_bytes_do_not_pass) {
  break_each_in_recovery(file_kind::wal, disk_op::read, 12);
  break_each_in_recovery(file_kind::main, disk_op::read, 12);
  break_each_in_recovery(file_kind::main, disk_op::write, 6);
  break_each_in_recovery(file_kind::main, disk_op::sync, 4, 0); // has but one
  break_each_in_recovery(file_kind::wal, disk_op::write, 4);
  break_each_in_recovery(file_kind::wal, disk_op::sync, 2);
}

TEST_F(store_fsync_fault_test, stops_in_recovery_when_a_file_refuses) {
  break_each_in_recovery(file_kind::main, disk_op::open, 2);
  break_each_in_recovery(file_kind::wal, disk_op::open, 2);
  break_each_in_recovery(file_kind::main, disk_op::look, 4);
  break_each_in_recovery(file_kind::wal, disk_op::look, 2);
  break_each_in_recovery(file_kind::main, disk_op::lock, 12);
}

TEST_F(store_fsync_fault_test, makes_a_store_where_the_first_start_has_failed) {
  auto run = &fault_campaign::run_in_creation;
  break_each(file_kind::main, disk_op::open, 1, 3, run);
  for (auto kind : {file_kind::main, file_kind::wal}) {
    break_each(kind, disk_op::write, 1, 12, run);
    break_each(kind, disk_op::sync, 1, 3, run);
  }
}

} // namespace jindou::test
