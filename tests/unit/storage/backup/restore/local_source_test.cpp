#include "storage/backup/restore/sources/local_source.hpp"
#include "tests/support/logged_store.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

/// Bases at the seconds 1, 4 and 7, each followed by two messages.
class local_source_test : public testing::Test {
protected:
  local_source_test() {
    node.now_ms = 0;
    for (auto i = 0; i < 3; ++i) {
      node.now_ms += 1'000;
      bases.push_back(node.make_base());
      for (const auto* text : {"a", "b"}) {
        node.say(1, text);
        node.end_batch();
      }
    }
  }

  /// Returns the seconds of the bases and of the end of each span.
  std::string spans() {
    all = *source.spans();
    std::string res;
    for (const auto& x : all) {
      for (const auto ms : x.bases_ms)
        res += std::to_string(ms / 1'000) + ' ';
      res += "to " + std::to_string(x.end_ms / 1'000)
             + (x.ends_at_gap ? " gap;" : ";");
    }
    return res;
  }

  result<fetched_history> fetch(std::uint64_t until_ms) {
    return source.fetch(all.at(0), until_ms, "",
                        [](auto, auto) { return true; });
  }

  static void change_last_bytes(const std::string& path) {
    std::fstream file{path, std::ios::in | std::ios::out | std::ios::binary};
    file.seekp(-3, std::ios::end) << "xyz";
  }

  /// SQLite ignores these bytes of its header, so only a checksum shows that.
  static void change_store(const std::string& base) {
    std::fstream{base + "/store.db"}.seekp(72) << "xyz";
  }

  test::logged_store node;
  std::vector<std::string> bases;
  local_source source{node.backups.path()};
  std::vector<restorable_span> all;
};

} // namespace

TEST_F(local_source_test, takes_the_newest_base_before_the_moment) {
  node.now_ms += 5'000;
  node.make_base(); // The node is idle, so its segment does not exist.
  EXPECT_EQ(spans(), "1 4 7 14 to 14;");
  EXPECT_EQ(all[0].history, test::logged_store::history_id);
  EXPECT_EQ(all[0].data_uuid, node.drv.report.data_uuid);
  EXPECT_EQ(fetch(3'999)->base_dir, bases[0]);
  EXPECT_EQ(fetch(4'000)->base_dir, bases[1]);
  EXPECT_EQ(fetch(4'000)->log_dir, node.log_dir);
  EXPECT_TRUE(source.damage().empty());
}

TEST_F(local_source_test, reads_the_same_end_quickly_and_without_a_base) {
  spans();
  const auto expect_end = [this](const std::vector<restorable_span>& found) {
    ASSERT_EQ(found.size(), 1U);
    EXPECT_EQ(found[0].id, all[0].id);
    EXPECT_EQ(found[0].end, all[0].end);
    EXPECT_EQ(found[0].end_ms, all[0].end_ms);
    EXPECT_EQ(found[0].position, all[0].position);
  };
  expect_end(*source.ends());
  EXPECT_TRUE(source.remains()->empty());
  for (const auto& x : bases)
    std::filesystem::remove_all(x);
  EXPECT_TRUE(source.ends()->empty());
  expect_end(*source.remains());
}

TEST_F(local_source_test, avoids_suspect_unfinished_and_manual_backups) {
  std::filesystem::rename(bases[1], bases[1] + ".doubtful");
  std::filesystem::copy(bases[2], node.backups / "monday");
  std::filesystem::remove(bases[2] + "/backup.txt");
  EXPECT_EQ(spans(), "1 to 9;");
  EXPECT_TRUE(source.damage().empty());
  source = local_source{bases[1] + ".doubtful/"};
  EXPECT_EQ(spans(), "4 to 9;");
}

TEST_F(local_source_test, takes_an_earlier_base_instead_of_a_corrupt_one) {
  change_store(bases[2]);
  std::ofstream{bases[1] + "/backup.txt"} << "rubbish";
  EXPECT_EQ(spans(), "1 7 to 9;");
  EXPECT_EQ(fetch(9'000)->base_dir, bases[0]);
  EXPECT_EQ(source.damage().size(), 2U);
  change_store(bases[0]);
  EXPECT_EQ(fetch(9'000).error().what, fault::corrupt);
}

TEST_F(local_source_test, ends_a_span_at_a_corrupt_frame) {
  change_last_bytes(node.history.segment_path(2));
  EXPECT_EQ(spans(), "1 4 to 5 gap;7 to 9;");
  EXPECT_NE(all[0].history, all[1].history);
  EXPECT_EQ(source.damage().size(), 1U);
}

TEST_F(local_source_test, keeps_the_base_of_a_missing_segment) {
  std::filesystem::remove(node.history.segment_path(2));
  EXPECT_EQ(spans(), "1 to 3 gap;4 to 4 gap;7 to 9;");
  all.erase(all.begin());
  EXPECT_EQ(fetch(4'000)->log_dir, "");
}

TEST_F(local_source_test, knows_a_recorded_gap_and_a_backup_without_a_log) {
  node.next.end = backup_log::batch_end::gap;
  node.end_batch();
  node.now_ms += 1'000;
  node.make_base({});
  EXPECT_EQ(spans(), "1 4 7 to 9 gap;10 to 10 gap;");
  EXPECT_TRUE(source.damage().empty());
}

} // namespace jindou::storage
