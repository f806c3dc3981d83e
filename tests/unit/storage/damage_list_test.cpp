#include "storage/start/damage_list.hpp"
#include "tests/support/caught_lines.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

TEST(damage_list_test, reports_a_row_again_only_with_a_new_description) {
  test::caught_lines quiet;
  std::vector<damaged_row> reported;
  damage_list aut{{{table::log, 7, "an entry of group 3"}},
                  [&](const damaged_row& x) { reported.push_back(x); }};
  damaged_row known{table::log, 7, words_of({2, "g"}, 5)};
  damaged_row other{table::ix, 7, "b"};
  for (const auto& x : {known, other, known, other})
    aut.add(x);
  EXPECT_EQ(reported, (std::vector<damaged_row>{known, other}));
  EXPECT_EQ(aut.size(), 2U);
  EXPECT_EQ(aut.first(), "message 5 of channel 2/g");
}

TEST(damage_list_test, remembers_a_bounded_number) {
  std::vector<damaged_row> many;
  for (std::size_t i = 0; i < damaged_rows_max; ++i)
    many.push_back({table::log, static_cast<std::int64_t>(i), "x"});
  damage_list aut{many};
  aut.add({table::ix, 1, "x"});
  EXPECT_EQ(aut.size(), damaged_rows_max);
}

TEST(damage_list_test, reads_the_rows_that_it_writes) {
  for (const auto& x : {damaged_row{table::log, 12, "a b"},
                        damaged_row{table::ix, 1LL << 60, ""}})
    EXPECT_EQ(damaged_row_of(name_of(x), x.what), x);
  for (auto other : {"clean_pos", "damaged log ", "damaged log x",
                     "damaged log 1x", "aside 3"})
    EXPECT_FALSE(damaged_row_of(other, "")) << other;
}

} // namespace jindou::storage
