#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

#include <random>

namespace jindou::storage {

namespace {

class replicated_state_test : public testing::Test {
protected:
  void SetUp() override {
    ASSERT_EQ(a.open(), "");
  }

  message_seq numbered(proposal_number x) {
    a.make.head().proposal = x.packed();
    return a.run(a.message("")).seq;
  }

  errc part(bool first, std::uint64_t reset_id, const char* uid,
            command::list list = command::list::subscriber) {
    return a
      .run(a.make(command::members_add{{2, "g"}, list, first, {uid}, reset_id}))
      .error;
  }

  void restart() {
    a.state_checkpoint();
    ASSERT_EQ(a.open(), "");
  }

  test::member_store a{1};
  test::member_store b{2};
};

} // namespace

TEST_F(replicated_state_test, carries_out_each_number_once_and_in_order) {
  EXPECT_EQ(numbered({2, 5, 1}), 1U);
  EXPECT_EQ(numbered({2, 5, 3}), 0U) << "early";
  EXPECT_EQ(numbered({3, 1, 1}), 2U);
  restart();
  EXPECT_EQ(restored_of(a.start()).marks.of(2).count, 1U);
  EXPECT_EQ(restored_of(a.start()).last_id, 4U);
  EXPECT_EQ(numbered({2, 5, 1}), 0U) << "repeated";
  EXPECT_EQ(numbered({2, 5, 2}), 3U);
  EXPECT_EQ(numbered({2, 6, 1}), 4U);
  EXPECT_EQ(numbered({2, 5, 3}), 0U) << "of an earlier life";
  EXPECT_EQ(numbered({}), 5U);
}

TEST_F(replicated_state_test, lets_a_no_op_take_the_place_of_a_number) {
  a.make.head().proposal = proposal_number{2, 1, 1}.packed();
  a.run(a.make.other(record::kind::noop));
  EXPECT_EQ(numbered({2, 1, 1}), 0U);
  EXPECT_EQ(numbered({2, 1, 2}), 1U);
}

TEST_F(replicated_state_test, starts_above_every_stored_boot_number) {
  numbered({1, 40, 1});
  numbered({2, 90, 1});
  restart();
  EXPECT_EQ(a.drv.report.boot_id, 41U);
  numbered({1, 50, 7});
  for (auto boot : {51U, 52U}) {
    ASSERT_EQ(a.open(), "");
    EXPECT_EQ(a.drv.report.boot_id, boot);
  }
}

TEST_F(replicated_state_test, notices_every_flipped_bit_of_the_marks) {
  auto bytes = encode(proposal_marks{{proposal_number{1, 2, 3}.packed()}});
  ASSERT_TRUE(decode_marks(bytes));
  for (std::size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
    auto bad = bytes;
    bad[bit / 8] ^= std::byte{1} << bit % 8;
    EXPECT_FALSE(decode_marks(bad)) << bit;
  }
}

TEST_F(replicated_state_test, is_independent_of_options_salt_and_restarts) {
  b.tables.dedupe = {2, 1};
  b.tables.salt = 99;
  ASSERT_EQ(b.open(), "");
  std::mt19937 random{1};
  auto duplicates = 0;
  for (int i = 1; i <= 900; ++i) {
    a.make.head().log_time += random() % 500;
    auto rec = i % 100 == 0
                 ? a.window({1 + random() % 90, i % 200 == 0 ? 5U : 60U})
                 : a.message(std::to_string(random() % 120));
    auto first = a.run(rec);
    ASSERT_EQ(b.run(rec), first) << i;
    duplicates += first.duplicate ? 1 : 0;
    if (random() % 30 != 0)
      continue;
    b.state_checkpoint();
    ASSERT_EQ(b.open(), "");
  }
  EXPECT_GT(duplicates, 50);
  EXPECT_EQ(a.replica().mark().digest, b.replica().mark().digest);
}

TEST_F(replicated_state_test,
       follows_options_until_an_old_log_says_its_window) {
  a.sql("UPDATE cut SET dd_records = 0, dd_age = 0");
  a.tables.dedupe = {1, 60};
  ASSERT_EQ(a.open(), "");
  EXPECT_FALSE(restored_of(a.start()).window.known());
  for (const auto* x : {"1", "2", "1"})
    EXPECT_FALSE(a.run(a.message(x)).duplicate);
  a.run(a.window({2, 60}));
  a.run(a.message("3"));
  restart();
  EXPECT_EQ(restored_of(a.start()).window, (duplicate_window{2, 60}));
  EXPECT_TRUE(a.run(a.message("1")).duplicate);
  a.run(a.window({1, 60}));
  EXPECT_FALSE(a.run(a.message("1")).duplicate);
}

TEST_F(replicated_state_test, refuses_a_window_that_no_option_could_ask_for) {
  for (auto n : {std::uint64_t{0}, duplicate_window::records_end + 1})
    EXPECT_EQ(a.run(a.window({n, 1})).error, errc::invalid_argument);
  EXPECT_EQ(a.replica().mark().window, duplicate_window{});
}

TEST_F(replicated_state_test,
       keeps_its_digest_when_a_lost_message_is_repeated) {
  ASSERT_EQ(b.open(), "");
  for (auto duplicate : {false, true}) {
    auto rec = a.message("1");
    a.run(rec);
    EXPECT_EQ(b.run(rec).duplicate, duplicate);
    b.damage(b.last_at);
  }
  EXPECT_EQ(a.replica().mark().digest, b.replica().mark().digest);
}

TEST_F(replicated_state_test, rejects_the_rest_of_a_superseded_reset) {
  part(true, 7, "a1");
  part(true, 8, "b1");
  part(true, 9, "other", command::list::deny);
  restart();
  EXPECT_EQ(part(false, 7, "a2"), errc::not_found);
  EXPECT_EQ(part(false, 0, "c"), errc::none);
  EXPECT_EQ(part(false, 8, "b2"), errc::none);
  EXPECT_EQ(*uids_on_list(a.replica().rows(), 1, command::list::subscriber),
            (std::vector<std::string>{"b1", "b2", "c"}));
  a.run(a.make(command::members_clear{{2, "g"}}));
  EXPECT_EQ(part(false, 8, "b3"), errc::not_found);
}

} // namespace jindou::storage
