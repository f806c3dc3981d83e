#include "storage/backup/base/backup_contents.hpp"
#include "storage/backup/base/folders/file_backup.hpp"
#include "storage/backup/base/folders/file_check.hpp"
#include "storage/backup/restore/file_restore.hpp"
#include "tests/support/temp_folder.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <initializer_list>
#include <iterator>
#include <map>
#include <string>
#include <vector>

namespace jindou::storage {

namespace {

namespace fs = std::filesystem;

struct fake_live_holds : live_holds {
  found_file after(const std::string& key) override {
    return at(all.upper_bound(key));
  }

  found_file find(const std::string& key) override {
    return at(all.find(key));
  }

  void refresh() override {
    all.erase(ends_at_refresh);
  }

  found_file at(std::map<std::string, held_file>::iterator i) {
    if (is_corrupt)
      return error{fault::corrupt, 0, 0, "holds"};
    return i == all.end() ? std::nullopt : std::optional{i->second};
  }

  void add(const std::string& key, std::uint64_t size, bool is_used = true) {
    all[key] = {key, size, true, is_used};
  }

  std::map<std::string, held_file> all;
  std::string ends_at_refresh;
  bool is_corrupt = false;
};

class file_backup_test : public testing::Test {
protected:
  using key_list = std::vector<std::string>;

  static std::string key(char user, char chat, char file) {
    return std::string(32, user) + '/' + std::string(32, chat) + '/'
           + std::string(32, file);
  }

  static void write(const std::string& path, const std::string& text) {
    fs::create_directories(fs::path{path}.parent_path());
    std::ofstream{path} << text;
  }

  static std::string read(const std::string& path) {
    std::ifstream in{path};
    return {std::istreambuf_iterator<char>{in}, {}};
  }

  std::string live(const std::string& k) const {
    return folder / ("live/" + k);
  }

  std::string dir(int n) const {
    return folder / ("backups/" + std::to_string(n));
  }

  std::string saved(int n, const std::string& k) const {
    return copy_files_path(dir(n)) + '/' + k;
  }

  std::vector<earlier_backup> earlier(std::uint64_t now_ms) const {
    return backups_in({folder / "backups"}, folder.path(), now_ms);
  }

  /// Makes a whole backup at the time `n`.
  saved_files back_up(int n, std::uint64_t free_min = 0) {
    write(copy_store_path(dir(n)), "store");
    auto all = earlier(n);
    for (auto& x : all)
      x.allows_links = x.allows_links && has_links;
    auto res = back_up_files({folder / "live", dir(n), holds, all,
                              static_cast<std::uint64_t>(n), free_min},
                             go_on);
    EXPECT_TRUE(seal_copy(dir(n), n, go_on, res->listed));
    return *res;
  }

  std::vector<backup_facts> facts_of(std::initializer_list<int> all) const {
    std::vector<backup_facts> res;
    for (const auto n : all)
      res.push_back({.path = dir(n)});
    return res;
  }

  void hold_both() {
    holds.add(a, 200'000);
    holds.add(b, 6);
  }

  /// Overwrites a file later than any backup has copied it.
  void overwrite(const std::string& k, const std::string& text) const {
    write(live(k), text);
    fs::last_write_time(live(k), fs::file_time_type::clock::now()
                                   + std::chrono::hours{1});
  }

  /// Returns the numbers of added, replaced and still missing files.
  std::vector<std::uint64_t> put_back() {
    saved_copies copies{earlier(UINT64_MAX)};
    const auto x = restore_held_files(copies, holds, folder / "live");
    return {x->added, x->replaced, x->corrupt};
  }

  listed_files listed(int n) const {
    return read_manifest(dir(n))->files;
  }

  std::vector<listed_file> bad_files(int n, file_part part = {}) const {
    std::vector<listed_file> res;
    EXPECT_TRUE(verify_files(
      dir(n), listed(n), part,
      [&](const auto& x, const auto&) { res.push_back(x); },
      [] { return true; }));
    return res;
  }

  key_list keys_in(int n) const {
    key_list res;
    EXPECT_TRUE(each_listed_file(dir(n), listed(n), [&](const listed_file& x) {
      res.push_back(x.key);
      return result<void>{};
    }));
    return res;
  }

  void SetUp() override {
    write(live(b), "second");
    write(live(a), std::string(200'000, 'a'));
  }

  const std::string a = key('1', '2', '3') + ".png";
  const std::string b = key('f', '0', '0');
  const std::string c = key('1', '2', '4');
  test::temp_folder folder;
  fake_live_holds holds;
  bool has_links = true;
  progress_fun go_on = [](auto, auto) { return true; };
};

} // namespace

TEST_F(file_backup_test, links_old_files_copies_new_ones_and_omits_deleted) {
  EXPECT_EQ(back_up(1).listed.bytes, 200'006U);
  EXPECT_FALSE(fs::equivalent(live(a), saved(1, a)));
  fs::remove(live(b));
  write(live(c), "");
  EXPECT_FALSE(back_up(2).listed.is_partial);
  EXPECT_EQ(keys_in(2), (key_list{a, c}));
  EXPECT_TRUE(fs::equivalent(saved(1, a), saved(2, a)));
  EXPECT_FALSE(fs::exists(saved(2, b)));
  drop_copy(dir(1));
  EXPECT_TRUE(fs::is_empty(dir(1)));
  EXPECT_TRUE(bad_files(2).empty());
}

TEST_F(file_backup_test, skips_what_is_no_file_with_a_key) {
  write(live(".incoming/upload"), "half");
  write(live(c + ".tmp"), "other");
  write(live(std::string(32, '7')), "not a folder");
  fs::create_directories(live(c));
  EXPECT_FALSE(back_up(1).listed.is_partial);
  EXPECT_EQ(keys_in(1), (key_list{a, b}));
}

TEST_F(file_backup_test, keeps_the_checksum_of_the_first_copy) {
  back_up(1);
  write(saved(1, b), "Second");
  back_up(2);
  ASSERT_EQ(bad_files(2).size(), 1U);
  EXPECT_EQ(bad_files(2)[0].key, b);
}

TEST_F(file_backup_test, copies_what_the_previous_backup_has_lost) {
  back_up(1);
  fs::remove(saved(1, a));
  write(saved(1, b), "short");
  back_up(2);
  EXPECT_EQ(bad_files(1).size(), 2U);
  EXPECT_EQ(keys_in(2), (key_list{a, b}));
  EXPECT_TRUE(bad_files(2).empty());
}

TEST_F(file_backup_test, links_to_no_corrupt_or_unfinished_backup) {
  back_up(1);
  write(live(c), "third");
  for (int n : {2, 3})
    back_up(n);
  std::fstream{copy_file_list_path(dir(2))} << '2';
  fs::remove(copy_manifest_path(dir(3)));
  back_up(4);
  EXPECT_TRUE(bad_files(4).empty());
  EXPECT_FALSE(fs::equivalent(saved(2, c), saved(4, c)));
  EXPECT_FALSE(fs::equivalent(saved(3, c), saved(4, c)));
  EXPECT_EQ(earlier(4).size(), 3U);
}

TEST_F(file_backup_test, takes_a_backup_of_the_future_for_the_oldest) {
  hold_both();
  holds.add(c, 5);
  back_up(9);
  fs::remove(live(b));
  EXPECT_EQ(back_up(1).listed.missing, (missing_files{1, 1, 1}));
  EXPECT_TRUE(fs::equivalent(saved(9, a), saved(1, a)));
  EXPECT_EQ(earlier(2).at(0).dir, dir(1));
  EXPECT_FALSE((missing_files{0, 1, 86'400'009}.has_new_loss(9)));
}

TEST_F(file_backup_test, measures_a_file_only_at_its_last_hard_link) {
  const auto frees_a = [](std::vector<backup_facts> all) {
    measure_backups(all);
    std::string res;
    for (const auto& x : all)
      res += x.freed_bytes >= 200'000 ? 'y' : 'n';
    return res;
  };
  back_up(1);
  back_up(2);
  EXPECT_EQ(frees_a(facts_of({2, 1})), "nn");
  fs::rename(live(a), folder / "away");
  back_up(3);
  EXPECT_EQ(frees_a(facts_of({3, 2, 1})), "nyn");
  EXPECT_EQ(frees_a(facts_of({3, 2})), "nn") << "a manual backup has a link";
  fs::rename(folder / "away", live(a));
  has_links = false;
  back_up(4);
  back_up(5);
  EXPECT_EQ(frees_a(facts_of({5, 4})), "ny");
}

TEST_F(file_backup_test, finds_the_last_copy_of_a_missing_file) {
  const auto last_copy_in_oldest
    = [this](const std::vector<backup_facts>& all) {
        return find_last_copy(all.back(), all, folder / "live", holds);
      };
  hold_both();
  for (int n : {1, 2, 3})
    back_up(n);
  fs::remove(saved(3, b));
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 1})), "") << "it is not missing";
  write(live(b), "SECOND");
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 1})), b);
  fs::remove(live(b));
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 2, 1})), "");
  write(saved(3, b), "SECOND");
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 1})), b);
  holds.all.erase(b);
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 1})), "") << "it was deleted";
  holds.is_corrupt = true;
  EXPECT_EQ(last_copy_in_oldest(facts_of({3, 1})), b);
}

TEST_F(file_backup_test, has_only_the_old_files_if_the_new_do_not_fit) {
  back_up(1);
  write(live(c), "");
  // The file has no blocks, and is larger than the disk.
  const auto size = 2 * fs::space(folder.path()).capacity;
  fs::resize_file(live(c), size);
  const auto x = back_up(2);
  EXPECT_TRUE(listed(2).is_partial);
  EXPECT_GE(x.unsaved_bytes, size);
  EXPECT_EQ(x.lack.value_or(error{}).what, fault::full);
  EXPECT_EQ(keys_in(2), (key_list{a, b}));
}

TEST_F(file_backup_test, has_no_files_if_even_the_links_do_not_fit) {
  back_up(1);
  EXPECT_EQ(back_up(2, 1ULL << 60).listed, listed_files{.is_partial = true});
  EXPECT_FALSE(fs::exists(copy_files_path(dir(2))));
  EXPECT_EQ(earlier(2).at(0).dir, dir(1));
}

TEST_F(file_backup_test, is_partial_if_the_disk_of_the_files_is_gone) {
  fs::rename(live(""), folder / "away");
  EXPECT_FALSE(back_up(1).listed.is_partial) << "no upload yet";
  fs::rename(folder / "away", folder / "live");
  back_up(2);
  fs::remove_all(live(""));
  EXPECT_TRUE(back_up(3).listed.is_partial);
  fs::create_directory(live(""));
  EXPECT_TRUE(back_up(4).listed.is_partial);
  fs::create_directory(live(".incoming"));
  EXPECT_FALSE(back_up(5).listed.is_partial) << "all files were deleted";
}

TEST_F(file_backup_test, fails_if_it_is_cancelled_within_a_file) {
  fs::create_directories(dir(1));
  EXPECT_FALSE(back_up_files({folder / "live", dir(1), holds},
                             [](auto done, auto) { return done == 0; }));
}

TEST_F(file_backup_test, repairs_all_backups_that_share_a_file) {
  back_up(1);
  back_up(2);
  write(saved(1, b), "longer than before");
  fs::remove(saved(2, a));
  ASSERT_EQ(bad_files(2).size(), 2U);
  for (const auto& x : bad_files(2))
    EXPECT_TRUE(repair_file(dir(2), folder / "live", x));
  EXPECT_TRUE(bad_files(1).empty());
  EXPECT_TRUE(bad_files(2).empty());
}

TEST_F(file_backup_test, does_not_repair_from_a_corrupt_original) {
  back_up(1);
  write(saved(1, b), "Second");
  write(live(b), "SECOND");
  EXPECT_FALSE(repair_file(dir(1), folder / "live", bad_files(1).at(0)));
  EXPECT_EQ(read(saved(1, b)), "Second");
}

TEST_F(file_backup_test, verifies_each_file_once_in_a_rotation) {
  for (char x : std::string{"0123456789abcdef"})
    write(live(key('5', x, x)), "x");
  back_up(1);
  fs::remove_all(copy_files_path(dir(1)));
  const listed_files large{1'000, 3ULL << 30};
  ASSERT_EQ(file_part::of_day(large, 0).count, 4U);
  std::size_t sum = 0;
  for (int day = 21; day < 25; ++day) {
    const auto found = bad_files(1, file_part::of_day(large, day)).size();
    EXPECT_LT(found, 18U);
    sum += found;
  }
  EXPECT_EQ(sum, 18U);
  EXPECT_EQ(file_part::of_day(listed(1), 21).count, 1U);
  EXPECT_EQ(file_part::of_day({200'000, 1ULL << 40}, 21).count, 16U);
}

TEST_F(file_backup_test, restores_missing_files_and_deletes_none) {
  write(live(c), "third");
  back_up(1);
  write(saved(1, c), "Third");
  const auto to = folder / "restored/";
  const auto later = key('9', '9', '9');
  write(to + b, "second");
  write(to + later, "later");
  auto draft = a;
  std::ranges::replace(draft, '/', '-');
  write(to + ".incoming/" + draft + "_restored", "of an interrupted restore");
  const auto done = restore_files(dir(1), listed(1), to, go_on);
  ASSERT_TRUE(done);
  EXPECT_EQ((std::vector{done->added, done->kept, done->corrupt}),
            (std::vector<std::uint64_t>{1, 1, 1}));
  EXPECT_EQ(read(to + a), read(live(a)));
  EXPECT_EQ(read(to + b) + read(to + later), "secondlater");
  EXPECT_FALSE(fs::exists(to + c));
  EXPECT_TRUE(fs::is_empty(to + ".incoming"));
}

TEST_F(file_backup_test, a_failed_restore_leaves_no_copy) {
  back_up(1);
  const auto to = folder / "restored/";
  EXPECT_FALSE(
    restore_files(dir(1), listed(1), to, [](auto, auto) { return false; }));
  EXPECT_TRUE(fs::is_empty(to + ".incoming"));
}

TEST_F(file_backup_test, a_restore_replaces_a_damaged_file) {
  back_up(1);
  for (const auto* text : {"", "sec", "Second", "second and more"}) {
    write(live(b), text);
    const auto done = restore_files(dir(1), listed(1), folder / "live", go_on);
    EXPECT_EQ((std::vector{done->added, done->kept, done->replaced}),
              (std::vector<std::uint64_t>{0, 1, 1}));
    EXPECT_EQ(read(live(b)), "second");
  }
  write(live(b), "sec");
  write(saved(1, b), "SECOND");
  EXPECT_EQ(restore_files(dir(1), listed(1), folder / "live", go_on)->corrupt,
            1U);
  EXPECT_EQ(read(live(b)), "sec");
}

TEST_F(file_backup_test, the_last_copy_of_a_held_file_is_not_rotated_away) {
  hold_both();
  back_up(1);
  fs::remove_all(live(""));
  fs::create_directories(live(".incoming"));
  for (int n : {2, 3, 4}) {
    has_links = n != 3;
    EXPECT_FALSE(back_up(n).listed.is_partial);
    drop_copy(dir(n - 1));
    EXPECT_EQ(listed(n).missing, missing_files{2});
    EXPECT_EQ(keys_in(n), (key_list{a, b}));
    EXPECT_TRUE(bad_files(n).empty());
  }
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{2, 0, 0}));
  EXPECT_EQ(back_up(5).listed.missing, missing_files{});
  EXPECT_EQ(read(live(b)), "second");
}

TEST_F(file_backup_test, takes_a_held_file_from_any_earlier_backup) {
  back_up(1);
  fs::remove(live(a));
  back_up(2);
  ASSERT_EQ(keys_in(2), key_list{b});
  hold_both();
  EXPECT_EQ(back_up(3).listed.missing, missing_files{1});
  EXPECT_EQ(keys_in(3), (key_list{a, b}));
}

TEST_F(file_backup_test, a_damaged_file_does_not_replace_its_sound_copy) {
  hold_both();
  back_up(1);
  auto n = 1;
  for (const auto links : {true, false})
    for (const auto* text : {"", "sec", "Second", "second and more"}) {
      has_links = links;
      overwrite(b, text);
      EXPECT_EQ(back_up(++n).listed.missing, missing_files{1}) << text;
      EXPECT_EQ(read(saved(n, b)), "second");
      drop_copy(dir(n - 1));
    }
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{0, 1, 0}));
  EXPECT_EQ(read(live(b)), "second");
}

TEST_F(file_backup_test, a_whole_file_replaces_its_truncated_copy) {
  hold_both();
  write(live(b), "");
  EXPECT_EQ(back_up(1).listed.missing, (missing_files{0, 1, 1}));
  write(live(b), "second");
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{0, 0, 0}));
  EXPECT_EQ(back_up(2).listed.missing, missing_files{});
  EXPECT_EQ(read(saved(2, b)), "second");
}

TEST_F(file_backup_test, copies_again_what_the_newest_backup_no_longer_has) {
  hold_both();
  back_up(1);
  back_up(2);
  write(saved(2, b), "SECOND");
  fs::remove(saved(2, b));
  EXPECT_EQ(back_up(3).listed.missing, missing_files{});
  EXPECT_EQ(read(saved(3, b)), "second");
}

TEST_F(file_backup_test, a_file_that_no_backup_has_is_a_new_loss_for_a_day) {
  holds.add(c, 5);
  holds.add(key('0', '0', '0'), 5, false); // Its upload never arrived.
  EXPECT_FALSE(back_up(1).listed.is_partial);
  const auto later = back_up(2).listed.missing;
  EXPECT_EQ(later, (missing_files{0, 1, 1}));
  EXPECT_TRUE(later.has_new_loss(86'400'000));
  EXPECT_FALSE(later.has_new_loss(86'400'001));
  holds.add(key('f', 'f', 'f'), 5);
  EXPECT_EQ(back_up(3).listed.missing, (missing_files{0, 2, 3}));
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{0, 0, 2}));
}

TEST_F(file_backup_test, is_partial_if_the_holds_are_not_known) {
  holds.is_corrupt = true;
  EXPECT_TRUE(back_up(1).listed.is_partial);
  EXPECT_EQ(keys_in(1), (key_list{a, b}));
}

TEST_F(file_backup_test, puts_back_no_file_whose_hold_has_ended) {
  write(live(c), "third");
  back_up(1);
  fs::remove_all(live(""));
  hold_both();
  holds.ends_at_refresh = b;
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{1, 0, 0}));
  EXPECT_TRUE(fs::exists(live(a)));
  EXPECT_FALSE(fs::exists(live(b)) || fs::exists(live(c)));
  EXPECT_TRUE(fs::is_empty(live(".incoming")));
}

TEST_F(file_backup_test, puts_back_the_first_sound_copy) {
  hold_both();
  has_links = false;
  back_up(1);
  back_up(2);
  write(saved(2, b), "SECOND");
  fs::remove(live(b));
  EXPECT_EQ(put_back(), (std::vector<std::uint64_t>{1, 0, 0}));
  EXPECT_EQ(read(live(b)), "second");
}

TEST_F(file_backup_test, restores_nothing_from_a_corrupt_list) {
  back_up(1);
  std::fstream{copy_file_list_path(dir(1))} << '2';
  const auto done = restore_files(dir(1), listed(1), folder / "to", go_on);
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().what, fault::corrupt);
  EXPECT_TRUE(fs::is_empty(folder / "to"));
}

TEST_F(file_backup_test, rejects_a_line_that_could_leave_the_folder) {
  EXPECT_EQ(parse_listed_file(a + " 5 7"), (listed_file{a, {5, 7}}));
  for (const auto& x :
       key_list{"", "../store.db 5 7", a + "/../x 5 7", a + " 5", a + " 5 ",
                a + " -5 7", a + " 5 7 9", a + " 5 4294967296"})
    EXPECT_FALSE(parse_listed_file(x)) << x;
}

TEST_F(file_backup_test, takes_no_truncated_manifest_for_one_without_files) {
  const copy_manifest whole{1, 2, 3, {4, 5, 6, true, {7, 8, 9}}};
  const auto text = render(whole);
  EXPECT_EQ(*parse_manifest(text), whole);
  for (std::size_t n = 0; n < text.size(); ++n)
    if (const auto x = parse_manifest(text.substr(0, n))) {
      EXPECT_EQ(*x, whole) << n;
    }
}

} // namespace jindou::storage
