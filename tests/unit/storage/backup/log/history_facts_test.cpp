#include "storage/backup/log/log_format.hpp"

#include <gtest/gtest.h>

#include <vector>
#include <zstd.h>

namespace jindou::storage::backup_log {

TEST(history_facts_test, a_member_is_absent_until_a_barrier_confirms_it) {
  using absences = std::vector<absence>;
  absence_watch x;
  EXPECT_EQ(x.absences(9'000), (absences{{0}}));
  x.confirm(10'000, 10'050);
  x.forget(x.absences(10'100));
  x.confirm(11'000, 13'000);
  EXPECT_EQ(x.absences(14'000), absences{});
  EXPECT_EQ(x.absences(14'001), (absences{{11'000}}));
  // A late response proves only the time of its question.
  x.confirm(14'000, 20'000);
  EXPECT_EQ(x.confirmed_ms(), 14'000U);
  EXPECT_EQ(x.absences(20'000), (absences{{11'000}}));
  x.confirm(21'000, 21'010);
  x.forget({{11'000}});
  EXPECT_EQ(x.absences(21'500), (absences{{11'000, 21'010}}));
}

TEST(history_facts_test, a_full_list_of_absences_forgets_none) {
  history_tally x;
  for (std::uint64_t i = 0; i < 2 * history_list_max; ++i) {
    x.add({10 * i});
    x.add({10 * i, (10 * i) + 5});
  }
  EXPECT_EQ(x.absences.size(), history_list_max);
  for (std::uint64_t i = 0; i < 2 * history_list_max; ++i)
    EXPECT_TRUE(x.absence_at((10 * i) + 1)) << i;
  EXPECT_FALSE(x.absence_at(x.absences.back().from_ms));
  EXPECT_FALSE(x.absence_at(x.absences.back().until_ms));
}

TEST(history_facts_test, an_earlier_reader_skips_the_facts_of_a_frame) {
  const auto content_of = [](const segment_header& x) {
    const auto frame = frame_of(x);
    byte_span frames{frame};
    const auto body = take_body(frames);
    EXPECT_EQ(*decode_header(body), x);
    byte_vector res(ZSTD_getFrameContentSize(body.data(), body.size()));
    EXPECT_EQ(ZSTD_decompress(res.data(), res.size(), body.data(), body.size()),
              res.size());
    return res;
  };
  segment_header x{"00000000000000aa", 1, "uuid", 2, {1, 1}};
  const auto plain = content_of(x);
  x.tally = history_tally{2, 3, 4, {{5, 6}, {7}}};
  x.descent = {"before", 2, {{"before", {8, 9}}}, {"store"}};
  EXPECT_EQ(content_of(x), plain);
}

} // namespace jindou::storage::backup_log
