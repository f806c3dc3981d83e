#include "actors/pools/channel/members/list_change.hpp"
#include "tests/unit/actors/pools/channel/proposal_log.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

class list_change_test : public testing::Test {
protected:
  /// Returns a list change with `n` commands that each add `uids` to a group.
  /// The change starts at time 0, and its first proposal is already made.
  list_change adding(std::vector<std::string> uids, std::size_t n = 1) {
    command::members_add add;
    add.channel = {2, "g"};
    add.uids = std::move(uids);
    channel_order x;
    x.channel = add.channel;
    x.commands.assign(n, add);
    x.answer = make_reply<std::vector<command::applied>>(
      [this](const auto& r) { answers.push_back(r ? errc::none : r.error()); });
    list_change res{std::make_shared<channel_delivery>(
                      channel_batch{std::move(x)}, 1, nullptr),
                    0};
    EXPECT_EQ(res.propose_part(1, sent.send), errc::none);
    return res;
  }

  test::proposal_log sent;
  std::vector<errc> answers;
};

TEST_F(list_change_test, splits_a_long_request_into_parts_that_fit_a_flush) {
  auto n = limits::flush_bytes_max / 100'000 + 1;
  auto aut = adding(std::vector(100, std::string(1'000, 'u')), n);
  EXPECT_LE(sent.all[0]->block->size(), limits::flush_bytes_max);
  EXPECT_TRUE(aut.settle(sent.answer(1), 0));
  ASSERT_TRUE(aut.has_more_parts());
  EXPECT_EQ(aut.propose_part(1, sent.send), errc::none);
  EXPECT_FALSE(aut.settle(sent.answer(1), 0));
  EXPECT_TRUE(aut.settle(sent.answer(2), 0));
  EXPECT_FALSE(aut.has_more_parts());
  EXPECT_EQ(aut.results().size(), n);
}

TEST_F(list_change_test, reports_a_rejection_after_all_groups_respond) {
  auto aut = adding({"ann", "bob"});
  aut.settle(sent.answer(1), 0);
  aut.plan_effects(7, test::group_by_letter);
  EXPECT_TRUE(aut.propose_effects(sent.send));
  EXPECT_EQ(sent.opening(2).read_to, 7u);
  aut.settle(sent.answer(2, errc::busy), 0);
  EXPECT_TRUE(aut.propose_effects(sent.send));
  aut.settle(sent.answer(3), 0);
  EXPECT_FALSE(aut.propose_effects(sent.send));
  aut.answer();
  EXPECT_EQ(answers, std::vector{errc::busy});
}

TEST_F(list_change_test, creates_no_conversations_after_a_failed_command) {
  auto aut = adding({"ann"});
  auto failed = sent.answer(1);
  failed.results[0].error = errc::too_large;
  aut.settle(failed, 0);
  aut.plan_effects(0, test::group_by_letter);
  EXPECT_FALSE(aut.propose_effects(sent.send));
}

TEST_F(list_change_test, times_out_by_command_count_and_responds_once) {
  auto aut = adding({"ann"}, 3);
  aut.answer_if_late(300);
  EXPECT_TRUE(answers.empty());
  aut.answer_if_late(301);
  EXPECT_TRUE(aut.settle(sent.answer(1), 400));
  aut.answer();
  EXPECT_EQ(answers, std::vector{errc::unknown});
}

TEST_F(list_change_test, proposes_no_further_part_after_a_timeout) {
  auto aut = adding(std::vector(100, std::string(1'000, 'u')), 40);
  aut.answer_if_late(60'000);
  aut.settle(sent.answer(1), 60'000);
  ASSERT_TRUE(aut.has_more_parts());
  EXPECT_EQ(aut.propose_part(1, sent.send), errc::unknown);
  EXPECT_EQ(sent.all.size(), 1u);
}

} // namespace
} // namespace jindou::actors
