#include "actors/chat/presence/service/watch_shares.hpp"
#include "actors/gateway/frame_share.hpp"
#include "actors/http/api/client/call_budget.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {

namespace {

option_values options_of_public_service() {
  option_values res;
  res.moderation.on = true;
  res.rates.user_per_second = 5;
  res.rates.user_burst = 30;
  return res;
}

} // namespace

TEST(fair_share_test, runs_two_reads_of_a_user_at_a_time) {
  using http::call_budget;
  using enum call_budget::kind;
  call_budget all;
  const auto runs = [&all](const char* uid, call_budget::kind what) {
    return all.begin(uid, {}, 0, true, what) == call_budget::verdict::run;
  };
  EXPECT_TRUE(runs("a", read) && runs("a", read));
  EXPECT_FALSE(runs("a", read));
  EXPECT_TRUE(runs("a", write) && runs("b", read));
  all.end("a", write);
  EXPECT_FALSE(runs("a", read));
  all.end("a", read);
  EXPECT_TRUE(runs("a", read));
}

TEST(fair_share_test, runs_one_call_at_a_time_after_half_of_the_burst) {
  using enum http::call_budget::verdict;
  http::call_budget x;
  const rate limit{20, 100};
  ASSERT_EQ(x.begin("ann", limit, 0), run);
  x.charge("ann", 49, limit, 0);
  EXPECT_EQ(x.begin("ann", limit, 0), run);
  EXPECT_EQ(x.begin("ann", limit, 0), wait);
  x.end("ann");
  EXPECT_EQ(x.begin("ann", limit, 0), wait);
  x.end("ann");
  EXPECT_EQ(x.begin("ann", limit, 0), run);
  EXPECT_EQ(x.begin("ann", limit, 100), run) << "the budget has grown again";
}

TEST(fair_share_test, a_bucket_has_a_token_exactly_after_its_wait) {
  for (const rate limit : {rate{20, 100}, rate{3, 1}, rate{7, 0}}) {
    token_bucket x;
    EXPECT_EQ(x.wait_ms(limit, 0), 0);
    x.charge(limit, 250, 0);
    const auto wait = x.wait_ms(limit, 0);
    EXPECT_EQ(x.take(limit, 1, wait - 1), 0U);
    EXPECT_EQ(x.take(limit, 1, wait), 1U);
  }
}

TEST(fair_share_test, a_paid_call_runs_although_it_has_used_up_the_budget) {
  using http::call_budget;
  call_budget x;
  const rate limit{1, 10};
  ASSERT_TRUE(x.admit("ann", 64, limit, 0));
  EXPECT_EQ(x.begin("ann", limit, 0, true), call_budget::verdict::run);
  EXPECT_EQ(x.begin("ann", limit, 0), call_budget::verdict::reject);
  EXPECT_EQ(x.wait_ms("ann", limit, 0), 55'000);
  EXPECT_EQ(x.wait_ms("ben", limit, 0), 0);
}

TEST(fair_share_test, only_much_work_counts_as_further_calls) {
  using http::call_budget;
  EXPECT_EQ(call_budget::extra_calls({200, 100'000, 10'000, 1'000}, 100'000),
            0U);
  EXPECT_EQ(
    call_budget::extra_calls({500, 3 << 20, 32 << 10, 20 << 10}, 7 << 18), 19U);
}

TEST(fair_share_test, one_user_cannot_take_all_watches) {
  using watching::watch_shares;
  constexpr auto most = watch_shares::user_weight_max;
  watch_shares x{most + 10};
  ASSERT_TRUE(x.take("mal", most));
  EXPECT_FALSE(x.take("mal", 1));
  EXPECT_FALSE(x.take("ann", 11));
  EXPECT_TRUE(x.take("ann", 10));
  x.give_back("mal", 1);
  EXPECT_TRUE(x.take("mal", 1));
  EXPECT_EQ(x.total(), most + 10);
}

TEST(fair_share_test, admits_the_largest_allowed_sends_for_ever) {
  const auto config = options_of_public_service();
  constexpr std::size_t frame_bytes = 90'000;
  frame_shares x;
  ASSERT_TRUE(x.admits(config, "ann", {30, 30 * frame_bytes}, 0));
  // Such a SEND counts as eleven.
  for (std::int64_t ms = 2'200; ms < 3'600'000; ms += 2'200)
    ASSERT_TRUE(x.admits(config, "ann", {60, 4 * frame_bytes}, ms)) << ms;
}

TEST(fair_share_test, rejects_too_many_frames_or_bytes_only_with_moderation) {
  auto config = options_of_public_service();
  frame_shares x;
  EXPECT_TRUE(x.admits(config, "ann", {1'030, 4 << 20}, 0));
  EXPECT_FALSE(x.admits(config, "ann", {1, 0}, 0));
  EXPECT_TRUE(x.admits(config, "ben", {10, 5 << 20}, 0));
  EXPECT_FALSE(x.admits(config, "ben", {10, 5 << 20}, 0));
  EXPECT_TRUE(x.admits(config, "ben", {1, 100}, 0)) << "a small frame";
  config.moderation.on = false;
  EXPECT_TRUE(x.admits(config, "ann", {100'000, 100 << 20}, 0));
}

TEST(fair_share_test, counts_only_recvacks_that_answer_nothing) {
  due_acks x;
  EXPECT_EQ(x.count(15, 10), 15U);
  EXPECT_EQ(x.count(15, 10), 5U);
  EXPECT_EQ(x.count(2, 11), 2U);
}

TEST(fair_share_test, admits_any_number_of_due_recvacks_but_no_padded_ones) {
  const auto config = options_of_public_service();
  frame_shares x;
  EXPECT_TRUE(x.admits(config, "ann", {100'000, 20 << 20, 100'000}, 0));
  EXPECT_FALSE(x.admits(config, "ann", {20, 20 << 20, 20}, 0));
}

} // namespace jindou::actors
