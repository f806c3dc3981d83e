#include "storage/backup/base/spare_backups.hpp"

#include <gtest/gtest.h>

#include <cctype>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage {

namespace {

/// Takes a letter for each backup, the newest first: good, partial, suspect,
/// corrupt, foreign, unverified, read, last copy, or new after the clock was
/// ahead. A capital one lies ahead.
std::vector<backup_facts> backups_like(std::string_view letters) {
  std::vector<backup_facts> res;
  for (const unsigned char letter : letters) {
    const auto x = std::tolower(letter);
    res.push_back({.files = {.is_partial = x == 'p'},
                   .is_own = x != 'f',
                   .is_suspect = x == 's',
                   .is_corrupt = x == 'c',
                   .is_verified = x != 'u',
                   .is_ahead = x != letter,
                   .follows_ahead = x == 'n',
                   .is_read = x == 'r',
                   .last_copy = x == 'l' ? "key" : "",
                   .freed_bytes = 10});
  }
  return res;
}

/// Replaces the letters of the spare backups with dashes.
std::string without_spare(std::string letters,
                          backup_proof proof = backup_proof::verified) {
  for (const auto i : spare_backups(backups_like(letters), proof))
    letters[i] = '-';
  return letters;
}

} // namespace

TEST(spare_backups_test,
     are_all_but_the_newest_good_one_and_begin_with_the_oldest) {
  EXPECT_EQ(spare_backups(backups_like("gggg"), backup_proof::verified),
            (std::vector<std::size_t>{3, 2, 1}));
  EXPECT_EQ(without_spare(""), "");
  EXPECT_EQ(without_spare("g"), "g");
  EXPECT_EQ(without_spare("gscpu"), "g----");
  EXPECT_EQ(without_spare("ccgg"), "ccg-");
}

TEST(spare_backups_test, need_a_verified_successor_for_their_deletion) {
  EXPECT_EQ(without_spare("uuu"), "uuu");
  EXPECT_EQ(without_spare("ugg"), "ug-");
  EXPECT_EQ(without_spare("ugg", backup_proof::expected), "u--");
}

TEST(spare_backups_test, leave_the_newest_one_with_all_files) {
  EXPECT_EQ(without_spare("ppgg"), "p-g-");
  EXPECT_EQ(without_spare("pug"), "pug");
}

TEST(spare_backups_test, are_none_while_the_newest_is_suspect) {
  EXPECT_EQ(without_spare("sggs"), "sggs");
  EXPECT_EQ(without_spare("sgg", backup_proof::expected), "sgg");
  EXPECT_EQ(without_spare("ggSG"), "ggSG");
  EXPECT_EQ(without_spare("ngSG"), "n---");
}

TEST(spare_backups_test, have_nothing_to_do_with_another_store) {
  EXPECT_EQ(without_spare("gfgf"), "gf-f");
  EXPECT_EQ(without_spare("fg"), "fg");
}

TEST(spare_backups_test, leave_one_that_is_read_or_has_a_last_copy) {
  EXPECT_EQ(without_spare("grglg"), "gr-l-");
  EXPECT_EQ(spare_backup_bytes(backups_like("grglg"), backup_proof::verified),
            20U);
}

TEST(spare_backups_test, leave_the_newest_of_each_clock_until_a_new_backup) {
  EXPECT_EQ(without_spare("GGG"), "G--");
  EXPECT_EQ(without_spare("ggGG"), "g-G-");
  EXPECT_EQ(without_spare("ngGG"), "n---");
}

} // namespace jindou::storage
