#include "actors/chat/files/api/file_addresses.hpp"
#include "actors/chat/files/transfers/byte_range.hpp"
#include "actors/chat/files/transfers/transfer_address.hpp"
#include "actors/chat/files/transfers/transfer_rules.hpp"
#include "actors/http/server/query.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <string>

namespace jindou::actors::http {

namespace {

std::string key_of_digit(char digit) {
  const std::string part(32, digit);
  return part + '/' + part + '/' + part + ".png";
}

auto grant_in(transfer_kind kind, const std::string& target,
              std::string_view secret = "secret") {
  const auto parts = split_target(target);
  return grant_of(kind, parts.path, parts.query, secret);
}

std::string with_text_replaced(std::string text, std::string_view old,
                               std::string_view fresh) {
  return text.replace(text.find(old), old.size(), fresh);
}

TEST(transfer_address_test, returns_what_was_signed) {
  for (const auto& x :
       {transfer_grant{transfer_kind::upload, key_of_digit('a'), 9, 5},
        transfer_grant{transfer_kind::upload,
                       key_of_digit('a'),
                       9,
                       5,
                       "",
                       {"a+b &c=", {2, "\n#%&uid=x"}}},
        transfer_grant{transfer_kind::download, key_of_digit('a'), 9},
        transfer_grant{transfer_kind::download, key_of_digit('a'), 9, 0,
                       "a+b &c=\r\n#%"}}) {
    const auto back = grant_in(x.kind, signed_target_of(x, "secret"));
    ASSERT_TRUE(back) << x.name;
    EXPECT_EQ(*back, x);
  }
}

TEST(transfer_address_test, rejects_a_change_of_each_signed_part) {
  constexpr auto upload = transfer_kind::upload;
  constexpr auto download = transfer_kind::download;
  const auto put
    = signed_target_of({upload, key_of_digit('a'), 9, 5}, "secret");
  const auto own = signed_target_of(
    {upload, key_of_digit('a'), 9, 5, "", {"ann", {2, "team"}}}, "secret");
  const auto get
    = signed_target_of({download, key_of_digit('a'), 9, 0, "5"}, "secret");
  for (const auto& x :
       {grant_in(upload, put, "other"),
        grant_in(download, with_text_replaced(put, "size", "name")),
        grant_in(upload, with_text_replaced(get, "name", "size")),
        grant_in(upload, with_text_replaced(put, "aa", "ab")),
        grant_in(upload, with_text_replaced(put, ".png", ".jpg")),
        grant_in(upload, with_text_replaced(put, "expires=9", "expires=99")),
        grant_in(upload, with_text_replaced(put, "size=5", "size=6")),
        grant_in(upload, with_text_replaced(own, "&uid=ann", "")),
        grant_in(upload, with_text_replaced(own, "ann", "ben")),
        grant_in(upload, with_text_replaced(own, "team", "club")),
        grant_in(upload, with_text_replaced(own, "type=2", "type=7")),
        grant_in(download, with_text_replaced(get, "name=5", "name=5.exe")),
        grant_in(download, with_text_replaced(get, "&name=5", "")),
        grant_in(upload, put.substr(0, put.size() - 1)),
        grant_in(upload, put.substr(0, put.size() - 64)),
        grant_in(upload, key_of_digit('a'))}) {
    ASSERT_FALSE(x);
    EXPECT_EQ(x.error(), address_problem::invalid_signature);
  }
}

TEST(transfer_address_test, rejects_a_signed_path_that_is_not_a_key) {
  for (const auto& key : {key_of_digit('a') + "/../x", std::string{"../LOCK"},
                          std::string{".incoming/x"}, std::string{}}) {
    const auto x = grant_in(transfer_kind::download,
                            signed_target_of({.key = key}, "secret"));
    ASSERT_FALSE(x) << key;
    EXPECT_EQ(x.error(), address_problem::invalid_key);
  }
}

TEST(transfer_address_test, has_the_lifetimes_of_a_bucket) {
  const disk_location disk{"", "secret"};
  const auto key = key_of_digit('a');
  const auto put = upload_of({key, 5, "image/png"}, disk, 1'000'999);
  EXPECT_EQ(grant_in(transfer_kind::upload, put.url)->expires, 1'600U);
  for (const auto now : {3'600'000, 7'199'999})
    EXPECT_EQ(
      grant_in(transfer_kind::download, download_signer{disk, now}.url_of(key))
        ->expires,
      10'800U);
}

TEST(transfer_address_test, takes_only_a_plain_host_from_a_request) {
  EXPECT_EQ(origin_of("Chat.example:443", true), "https://chat.example");
  EXPECT_EQ(origin_of("[::1]:5002", false), "http://[::1]:5002");
  for (const auto* x : {"", "a/b", "a@b", "a?b", "a b", "a\"", "a:x"})
    EXPECT_FALSE(origin_of(x, false)) << x;
}

TEST(byte_range_test, selects_one_range) {
  EXPECT_EQ(range_of("bytes=0-0", 10), (byte_range{206, 0, 1}));
  EXPECT_EQ(range_of("Bytes=2-9", 10), (byte_range{206, 2, 8}));
  EXPECT_EQ(range_of("bytes=9-", 10), (byte_range{206, 9, 1}));
  EXPECT_EQ(range_of("bytes=-3", 10), (byte_range{206, 7, 3}));
  EXPECT_EQ(range_of("bytes=-11", 10), (byte_range{206, 0, 10}));
  EXPECT_EQ(range_of("bytes=4-99999999999999999999999", 10),
            (byte_range{206, 4, 6}));
}

TEST(byte_range_test, rejects_a_range_beyond_the_end) {
  for (const auto* x : {"bytes=10-", "bytes=10-11", "bytes=-0",
                        "bytes=99999999999999999999999-"})
    EXPECT_EQ(range_of(x, 10).status, 416U) << x;
  EXPECT_EQ(range_of("bytes=0-", 0).status, 416U);
  EXPECT_EQ(range_of("bytes=-1", 0).status, 416U);
}

TEST(byte_range_test, selects_the_whole_file_for_several_or_malformed_ranges) {
  for (const auto* x : {"", "-", "bytes=", "bytes=-", "bytes=0-1,4-5",
                        "bytes=0-,4-", "bytes=-1,-2", "bytes=5-4", "bytes=a-b",
                        "bytes=--1", "bytes=+1-2", "items=0-1"})
    EXPECT_EQ(range_of(x, 10), (byte_range{200, 0, 10})) << x;
}

TEST(file_space_test, keeps_twice_the_minimum_of_the_store) {
  file_space x{.free = 1'000, .store_free_min = 100};
  x.next_backup = 500;
  EXPECT_TRUE(x.fits(800));
  EXPECT_FALSE(x.fits(801));
  EXPECT_FALSE(x.fits(UINT64_MAX));
  x.running = 500;
  x.unwritten = 300;
  EXPECT_TRUE(x.fits(500));
  EXPECT_FALSE(x.fits(501));
}

TEST(file_space_test, keeps_space_for_the_copies_of_a_backup) {
  file_space x{.free = 1'000,
               .store_free_min = 100,
               .running = 70,
               .unwritten = 30,
               .has_backups = true,
               .next_backup = 300};
  EXPECT_TRUE(x.fits(200));
  EXPECT_FALSE(x.fits(201));
  x.backup_free_min = 400;
  EXPECT_TRUE(x.fits(100));
  EXPECT_FALSE(x.fits(101));
}

TEST(file_space_test, counts_spare_backups_but_leaves_messages_real_space) {
  const file_space x{.free = 300, .store_free_min = 100, .spare_backups = 700};
  EXPECT_TRUE(x.fits(800));
  EXPECT_FALSE(x.fits(801));
  EXPECT_EQ(x.wanted(800), 1'000U);
  EXPECT_TRUE(x.fits_at_once(200));
  EXPECT_FALSE(x.fits_at_once(201));
}

constexpr std::chrono::seconds pace_patience{30};
constexpr auto pace_step = transfer_pace::step_bytes;

TEST(transfer_pace_test, ends_a_transfer_that_moves_too_little) {
  transfer_pace x{pace_patience, 500, 0};
  EXPECT_TRUE(x.allows(500 + pace_step, 29'000));
  EXPECT_TRUE(x.allows(499 + (2 * pace_step), 58'999));
  EXPECT_FALSE(x.allows(499 + (2 * pace_step), 59'000));
}

TEST(transfer_pace_test, gives_no_credit_for_an_earlier_burst) {
  transfer_pace x{pace_patience, 0, 0};
  EXPECT_TRUE(x.allows(100 * pace_step, 1'000));
  EXPECT_FALSE(x.allows((100 * pace_step) + 1, 31'000));
}

TEST(transfer_pace_test, counts_progress_after_the_estimate_went_back) {
  transfer_pace x{pace_patience, 0, 0};
  EXPECT_TRUE(x.allows(-3 * pace_step, 1'000));
  EXPECT_TRUE(x.allows(-2 * pace_step, 30'000));
}

TEST(transfer_pace_test, does_not_blame_the_client_for_the_disk) {
  transfer_pace x{pace_patience, 0, 0};
  x.excuse(60'000);
  EXPECT_TRUE(x.allows(0, 89'999));
  EXPECT_FALSE(x.allows(0, 90'000));
}

TEST(transfer_pace_test, ends_even_a_steady_transfer_within_a_day) {
  transfer_pace x{pace_patience, 0, 0};
  std::int64_t seconds = 0;
  while (seconds < 86'400 && x.allows(seconds * pace_step, seconds * 1'000))
    ++seconds;
  EXPECT_EQ(seconds, 12 * 3'600);
}

TEST(transfer_places_test, limits_the_user_the_address_and_the_node) {
  using enum transfer_places::shortage;
  transfer_places x{{.of_node = 4, .of_address = 2, .of_user = 1}};
  EXPECT_EQ(x.enter({"a", "ann"}), none);
  EXPECT_EQ(x.enter({"b", "ann"}), of_user);
  EXPECT_EQ(x.enter({"a"}), none);
  EXPECT_EQ(x.enter({"a", "ben"}), of_address);
  EXPECT_EQ(x.enter({"b"}), none);
  EXPECT_EQ(x.enter({"b"}), none);
  EXPECT_EQ(x.enter({"c"}), of_node);
  x.leave({"a", "ann"});
  EXPECT_EQ(x.enter({"a", "ann"}), none);
}

TEST(transfer_places_test,
     gives_no_file_or_address_all_places_of_a_small_node) {
  using enum transfer_places::shortage;
  transfer_places x{{.of_node = 4, .of_address = 256, .of_file = 256}};
  EXPECT_EQ(x.enter({"a", "", "film"}), none);
  EXPECT_EQ(x.enter({"a", "", "film"}), none);
  EXPECT_EQ(x.enter({"b", "", "film"}), of_file);
  EXPECT_EQ(x.enter({"a", "", "photo"}), of_address);
  EXPECT_EQ(x.enter({"b", "", "photo"}), none);
  x.leave({"a", "", "film"});
  EXPECT_EQ(x.enter({"b", "", "film"}), none);
}

TEST(inode_space_test, keeps_inodes_for_the_store_and_for_a_backup) {
  EXPECT_TRUE((inode_space{1'000, 103}.fits_a_file()));
  EXPECT_FALSE((inode_space{1'000, 102}.fits_a_file()));
  EXPECT_TRUE((inode_space{1'000, 403, 100}.fits_a_file()));
  EXPECT_FALSE((inode_space{1'000, 402, 100}.fits_a_file()));
  EXPECT_TRUE((inode_space{90'000'000, 100'003}.fits_a_file()));
  EXPECT_TRUE((inode_space{0, 0, 100}.fits_a_file()));
}

} // namespace

} // namespace jindou::actors::http
