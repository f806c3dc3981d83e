#include "actors/chat/files/api/upload_quota.hpp"
#include "actors/chat/files/transfers/unfinished_uploads.hpp"
#include "tests/support/managed_files.hpp"

#include <gtest/gtest.h>

#include <functional>
#include <vector>

namespace jindou::actors::http {

namespace {

class unfinished_uploads_test : public testing::Test {
protected:
  std::string add(std::uint64_t size, const char* uid = "ann",
                  std::uint64_t day = 1) {
    auto key = jindou::test::picture_of(uid, size);
    all.add({key, {}, size, day, 600});
    return key;
  }

  std::uint64_t abandoned_bytes(std::int64_t now_ms) const {
    std::uint64_t res = 0;
    for (const auto& x : all.abandoned(files_prefix_of("ann"), now_ms))
      res += x.size;
    return res;
  }

  unfinished_uploads all;
};

TEST_F(unfinished_uploads_test, gives_up_only_interrupted_and_expired_uploads) {
  const auto stored = add(1);
  const auto interrupted = add(2);
  const auto running = add(4);
  add(8);
  add(16, "ben");
  for (const auto& key : {stored, interrupted, running, running})
    all.begin(key);
  all.end(stored, true);
  all.end(interrupted, false);
  all.end(running, false);
  EXPECT_EQ(abandoned_bytes(600), 2U);
  EXPECT_EQ(abandoned_bytes(601), 10U);
  all.renew(interrupted, 900);
  EXPECT_EQ(abandoned_bytes(601), 8U);
  EXPECT_FALSE(all.remove(stored) || all.remove(running));
  EXPECT_TRUE(all.remove(interrupted));
  EXPECT_FALSE(all.remove(interrupted)) << "it is refunded once";
}

TEST_F(unfinished_uploads_test,
       gives_up_an_address_from_a_clock_that_was_ahead) {
  all.add({.key = "a/right", .expires_ms = 600'000});
  all.add({.key = "a/ahead", .expires_ms = 8L * 3'600'000});
  const auto found = all.abandoned("a/", 0);
  ASSERT_EQ(found.size(), 1U);
  EXPECT_EQ(found[0].key, "a/ahead");
}

TEST_F(unfinished_uploads_test, keeps_the_largest_uploads_of_the_day) {
  const auto smallest = add(1);
  const auto second = add(2);
  for (std::uint64_t i = 1; i < unfinished_uploads::per_user_max; ++i)
    add(2 + i);
  EXPECT_FALSE(all.remove(smallest));
  EXPECT_TRUE(all.remove(second));
  add(7, "ann", 2);
  EXPECT_EQ(abandoned_bytes(601), 7U);
}

TEST(upload_quota_test, renews_only_the_unused_key_of_the_same_file) {
  using hold = keyed::file_hold_row;
  const auto continues =
    [](const std::function<void(upload_request&, hold&)>& change) {
      upload_request x{"ann",       {2, "a"}, 5,
                       "image/png", true,     jindou::test::picture_of("ann")};
      hold own{.id = {x.key}, .size = 5, .awaits_use = true, .created = 1};
      change(x, own);
      return continues_upload(x, own, 39'600'000);
    };
  EXPECT_TRUE(continues([](auto&, auto&) {}));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.uid = "ben"; }));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.channel.id = "b"; }));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.size = 6; }));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.content_type = "video/mp4"; }));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.is_tracked = false; }));
  EXPECT_FALSE(continues([](auto& x, auto&) { x.key = "short"; }));
  EXPECT_FALSE(continues([](auto&, auto& y) { y.created = 0; }));
  EXPECT_FALSE(continues([](auto&, auto& y) { y.awaits_use = false; }));
  EXPECT_FALSE(
    continues([](auto&, auto& y) { y.phase = keyed::hold_phase::released; }));
}

} // namespace

} // namespace jindou::actors::http
