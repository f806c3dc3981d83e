#include "storage/offline/store_ranking.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

TEST(store_ranking_test, prefers_a_complete_store_to_a_newer_incomplete_one) {
  std::vector<store_extent> all{{.ends = {{2, 90}}, .incomplete = 1},
                                {.ends = {{2, 90}}, .corrupt = 1},
                                {.ends = {{2, 10}}}};
  EXPECT_EQ(best_store(all), 2U);
  EXPECT_EQ(entries_lacking(all[2], all), 80U);
  all[0].incomplete = 0;
  EXPECT_EQ(best_store(all), 0U);
}

TEST(store_ranking_test, prefers_a_later_term_to_a_longer_log) {
  const std::vector<store_extent> all{{.ends = {{2, 90}}}, {.ends = {{3, 50}}}};
  EXPECT_EQ(best_store(all), 1U);
}

TEST(store_ranking_test, does_not_compare_different_clusters) {
  std::vector<store_extent> all{
    {1, "chat", "a"}, {2, "chat"}, {3, "chat", "a"}};
  EXPECT_TRUE(of_one_cluster(all));
  all[2].cluster_origin = "b";
  EXPECT_FALSE(of_one_cluster(all));
  all[2] = {3, "other", "a"};
  EXPECT_FALSE(of_one_cluster(all));
}

} // namespace jindou::storage
