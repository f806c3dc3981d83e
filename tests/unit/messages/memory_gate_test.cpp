#include "messages/memory_gate.hpp"

#include <gtest/gtest.h>

#include <vector>

namespace jindou {

namespace {

class memory_gate_test : public testing::Test {
protected:
  using level = memory_gate::level;

  std::uint64_t live_mib = 0;
  std::uint64_t freed_mib = 0;
  std::vector<std::uint64_t> reports;
  memory_gate gate{256 << 20,
                   {[this] { return (live_mib + freed_mib) << 20; },
                    [this] { freed_mib = 0; },
                    [this](auto bytes) { reports.push_back(bytes >> 20); }}};
};

} // namespace

TEST_F(memory_gate_test, follows_the_use_and_reports_each_rise_once) {
  for (auto [mib, wanted] : {std::pair{153U, level::normal},
                             {154U, level::high},
                             {193U, level::critical},
                             {100U, level::normal},
                             {250U, level::critical}}) {
    live_mib = mib;
    EXPECT_EQ(gate.measure(), wanted) << mib;
  }
  EXPECT_EQ(reports, (std::vector<std::uint64_t>{154, 250}));
}

TEST_F(memory_gate_test, returns_freed_memory_before_it_rejects_load) {
  freed_mib = 100;
  gate.measure();
  EXPECT_EQ(freed_mib, 100U);
  live_mib = 100;
  EXPECT_EQ(gate.measure(), level::normal);
  EXPECT_EQ(gate.used(), 100U << 20);
}

TEST_F(memory_gate_test, measures_after_much_input_or_many_requests) {
  live_mib = 160;
  EXPECT_EQ(gate.note(100), level::normal);
  EXPECT_EQ(gate.note(1 << 20), level::high);
  live_mib = 0;
  for (int i = 0; i < 255; ++i)
    ASSERT_EQ(gate.note(0), level::high);
  EXPECT_EQ(gate.note(0), level::normal);
}

TEST_F(memory_gate_test, lets_a_large_node_use_most_of_its_memory) {
  memory_gate large{8ULL << 30, {[] { return 6'900ULL << 20; }}};
  EXPECT_EQ(large.measure(), level::normal);
  EXPECT_EQ(memory_gate{}.note(1 << 30), level::normal);
}

} // namespace jindou
