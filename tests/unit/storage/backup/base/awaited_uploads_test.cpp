#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace jindou::storage {

TEST(awaited_uploads_test, replays_its_journal_without_broken_lines) {
  const test::temp_folder folder;
  awaited_uploads first;
  std::string journal = first.add("key-a", 5);
  journal += first.add("key-b", 7);
  journal += "+x 1\n+1\n-\n\n" + first.remove("key-a");
  EXPECT_EQ(first.add("key-b", 9) + first.remove("key-a"), "");
  journal += first.add("key-c", 100);
  journal.pop_back();
  EXPECT_EQ(journal.find("key"), std::string::npos);
  std::ofstream{folder / "journal"} << journal;
  const auto second = read_awaited_uploads(folder / "journal");
  EXPECT_TRUE(second.contains("key-b"));
  EXPECT_EQ(second.size(), 1U);
  EXPECT_EQ(second.bytes(), 7U);
}

TEST(awaited_uploads_test, forgets_the_oldest_beyond_its_limit) {
  constexpr auto most = awaited_uploads::count_max;
  awaited_uploads x;
  for (std::size_t i = 0; i <= most; ++i)
    x.add(std::to_string(i), 1);
  EXPECT_EQ(x.bytes(), most + 1 - (most / 10));
  EXPECT_FALSE(x.contains(std::to_string((most / 10) - 1)));
  EXPECT_TRUE(x.contains(std::to_string(most / 10)));
}

TEST(awaited_uploads_test, copies_into_a_journal_that_keeps_its_uploads) {
  const test::temp_folder folder;
  ASSERT_TRUE(copy_awaited_uploads(folder / "none", folder / "to/journal"));
  EXPECT_FALSE(std::filesystem::exists(folder / "to"));
  for (const auto* key : {"a", "b"}) {
    std::ofstream{folder / "from"} << awaited_uploads{}.add(key, 1);
    ASSERT_TRUE(copy_awaited_uploads(folder / "from", folder / "to/journal"));
  }
  EXPECT_EQ(read_awaited_uploads(folder / "to/journal").size(), 2U);
}

} // namespace jindou::storage
