#include "messages/scheduling/memory_hints.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace jindou::scheduling {

namespace {

class memory_hints_test : public testing::Test {
protected:
  using numbers = std::vector<std::size_t>;

  /// Returns the hinted lines, counted from the start of `memory`.
  numbers lines_of(const memory_hints& x) const {
    numbers res;
    x.for_each_line([&](std::uintptr_t address) {
      res.push_back((address - reinterpret_cast<std::uintptr_t>(memory.data()))
                    / cache_line_bytes);
    });
    return res;
  }

  memory_hints aut;
  alignas(cache_line_bytes) std::array<char, 1'024> memory{};
};

} // namespace

TEST_F(memory_hints_test, names_each_line_that_a_region_touches) {
  aut.add(memory.data(), 64);
  aut.add(&memory[127], 2);
  aut.add(&memory[300], 0);
  aut.add(nullptr, 64);
  aut.add_shared(nullptr, 64);
  aut.add_shared(&memory[512], 65);
  EXPECT_EQ(lines_of(aut), (numbers{0, 1, 2, 7, 8, 9}));
}

TEST_F(memory_hints_test, ignores_regions_beyond_its_limit) {
  for (const auto& x : memory)
    aut.add(&x, 1);
  EXPECT_EQ(lines_of(aut).size(), memory_hints::regions_max);
}

TEST_F(memory_hints_test, are_current_only_during_the_send) {
  aut.add(memory.data(), 1);
  {
    const hinted_send sending{aut};
    EXPECT_EQ(lines_of(hinted_send::current()), numbers{0});
  }
  EXPECT_EQ(lines_of(hinted_send::current()), numbers{});
}

} // namespace jindou::scheduling
