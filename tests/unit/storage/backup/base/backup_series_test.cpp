#include "storage/backup/base/backup_series.hpp"
#include "storage/backup/base/secret_copies.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace jindou::storage {

namespace {

class backup_series_test : public testing::Test {
protected:
  static constexpr std::int64_t now = 100;

  /// Makes a backup whose store holds only its identity and some padding.
  void make(std::int64_t begun, const listed_files& files = {},
            const log_start& log = {}) const {
    auto dir = path(begun);
    ASSERT_TRUE(make_copy_folder(dir));
    auto db = connection::open({.path = copy_store_path(dir), .create = true});
    ASSERT_TRUE(db->run("PRAGMA synchronous=OFF;"
                        "CREATE TABLE store_meta(name, value);"
                        "INSERT INTO store_meta VALUES ('data_uuid', 'own');"
                        "CREATE TABLE log AS SELECT zeroblob(20000)"));
    ASSERT_TRUE(seal_copy(dir, 1, go_on, files, log));
  }

  void spoil(std::int64_t begun, std::streamoff offset) const {
    std::fstream{copy_store_path(path(begun))}.seekp(offset) << "rubbish";
  }

  std::string path(std::int64_t begun) const {
    return series.path_at(begun, false);
  }

  /// Returns the start times of the backups that remain, as digits.
  std::string rotate(std::size_t keep, std::int64_t usual_since = now) {
    series.scan(now);
    while (series.has_unverified())
      series.verify_next(now, go_on);
    EXPECT_TRUE(series.prune(keep, usual_since));
    std::string res;
    for (int i = 1; i < 10; ++i)
      res += std::filesystem::exists(path(i)) ? std::to_string(i) : "";
    return res;
  }

  test::temp_folder folder;
  backup_series series{folder.path(), 1, {"own", "own"}};
  progress_fun go_on = [](auto, auto) { return true; };
};

} // namespace

TEST_F(backup_series_test, keeps_the_last_backup_that_has_all_files) {
  for (int i : {1, 2, 3, 4, 5})
    make(i, {.is_partial = i > 2});
  EXPECT_EQ(rotate(2), "245");
  EXPECT_EQ(series.list().front().state, "partial");
  EXPECT_TRUE(series.look().files.is_partial);
  make(6);
  EXPECT_EQ(rotate(2), "56");
  EXPECT_FALSE(series.look().files.is_partial);
}

TEST_F(backup_series_test, keeps_an_earlier_history_for_its_usual_time) {
  const log_start earlier{"0000000000000001", 1};
  const log_start present{"0000000000000002", 1};
  for (const int i : {1, 2, 3, 4})
    make(i, {}, earlier);
  EXPECT_EQ(rotate(2, 0), "34");
  EXPECT_FALSE(series.has_base_for(present.history));
  for (const int i : {5, 6, 7})
    make(i, {}, present);
  EXPECT_EQ(rotate(2, 0), "3467");
  EXPECT_TRUE(series.has_base_for(present.history));
  EXPECT_EQ(rotate(2, 3), "467");
  EXPECT_EQ(rotate(2, 4), "67");
}

TEST_F(backup_series_test, takes_no_backup_from_before_a_restore_as_its_base) {
  make(1);
  series = {folder.path(), 1, {"restored", "own", 5'000}};
  EXPECT_EQ(rotate(1), "1");
  EXPECT_TRUE(series.list().front().is_earlier_store);
  EXPECT_FALSE(series.has_base_for(""));
}

TEST_F(backup_series_test, a_backup_of_the_future_goes_after_a_new_one) {
  const auto spare = [this] {
    std::vector<std::string> res;
    const auto all = series.facts();
    for (const auto i : spare_backups(all, backup_proof::verified))
      res.push_back(all[i].path);
    return res;
  };
  for (const auto begun : {now + 1, now + 2, std::int64_t{1}})
    make(begun);
  EXPECT_EQ(rotate(1), "1");
  EXPECT_EQ(series.look().good, 1);
  series.expire(now + 1);
  EXPECT_EQ(spare(), std::vector{path(now + 1)});
  make(2);
  series.expect(path(2), 2);
  EXPECT_EQ(rotate(4), "12");
  EXPECT_EQ(spare().size(), 3U);
  EXPECT_EQ(rotate(2), "12");
  EXPECT_FALSE(series.knows(path(now + 1)) || series.knows(path(now + 2)));
}

TEST_F(backup_series_test, reports_no_loss_of_a_backup_that_it_has_forgotten) {
  make(1);
  make(2);
  EXPECT_EQ(rotate(2), "12");
  ASSERT_TRUE(remove_backup(path(1)));
  series.forget(path(1));
  EXPECT_TRUE(series.scan(now).empty());
}

TEST_F(backup_series_test, takes_a_backup_without_its_list_for_corrupt) {
  make(1);
  make(2, {.count = 1});
  EXPECT_EQ(rotate(1), "12");
  EXPECT_EQ(series.look().corrupt, std::vector{path(2)});
}

TEST_F(backup_series_test, removed_a_sound_backup_and_kept_corrupt_ones) {
  for (int i : {1, 2, 3, 4, 5})
    make(i);
  spoil(3, 15'000);
  spoil(4, 0);
  EXPECT_EQ(rotate(2), "2345");
  EXPECT_EQ(series.look().corrupt, (std::vector{path(4), path(3)}));
  EXPECT_EQ(series.look().good_count, 2U);
  make(6);
  EXPECT_EQ(rotate(2), "456") << "backup 4 may belong to another store";
}

TEST_F(backup_series_test, adopts_the_backups_of_the_cluster_that_it_joins) {
  make(1);
  backup_series member{folder.path(), 1, {"new", "new"}};
  member.scan(now);
  member.join_cluster("other");
  EXPECT_EQ(member.look().foreign, path(1));
  member.join_cluster("own");
  EXPECT_EQ(member.look().foreign, "");
}

TEST_F(backup_series_test, removes_no_complete_backup_before_verification) {
  make(1);
  make(2);
  series.scan(now);
  series.verify_next(now, [](auto, auto) { return false; });
  ASSERT_TRUE(series.prune(1));
  EXPECT_EQ(series.look().good_count, 2U);
  EXPECT_EQ(rotate(1), "2");
  series.expire(now + 1);
  EXPECT_TRUE(series.has_unverified());
}

TEST_F(backup_series_test, reports_each_loss_once_but_not_its_own_removals) {
  for (int i : {1, 2, 3})
    make(i);
  EXPECT_EQ(rotate(2), "23");
  std::filesystem::remove_all(path(3));
  std::filesystem::resize_file(copy_store_path(path(2)), 0);
  auto losses = series.scan(now);
  ASSERT_EQ(losses.size(), 2U);
  EXPECT_EQ(losses[0].path, path(3));
  EXPECT_EQ(losses[0].damage, "");
  EXPECT_NE(losses[1].damage, "");
  EXPECT_EQ(series.look().good, 0);
  EXPECT_FALSE(series.verify_next(now, go_on));
  EXPECT_TRUE(series.scan(now).empty());
  series.expect(path(4), 4);
  EXPECT_EQ(series.scan(now).size(), 1U);
}

TEST_F(backup_series_test, removes_a_backup_with_secrets_in_subdirectories) {
  const test::temp_folder data;
  std::filesystem::create_directories(data / "a/b");
  std::ofstream{data / "a/b/hook"} << "signing";
  make(1);
  make(2);
  ASSERT_TRUE(save_secrets(data.path(), {data / "a/b/hook"}, path(1)));
  ASSERT_TRUE(std::filesystem::exists(path(1) + "/a/b/hook"));
  EXPECT_EQ(rotate(1), "2");
}

} // namespace jindou::storage
