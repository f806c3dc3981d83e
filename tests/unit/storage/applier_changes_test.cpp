#include "tests/unit/storage/applier_world.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {
namespace {

/// Records the notifications that the channel actors would receive.
struct recording_listener : applied_listener {
  void on_news(channel_news x, const read_fun& read) override {
    x.lists = read(x.channel);
    news.push_back(std::move(x));
  }

  void on_command(const command::any& x, bool replayed) override {
    commands.emplace_back(command::op_of(x), replayed);
  }

  std::vector<channel_news> news;
  std::vector<std::pair<command::op, bool>> commands;
};

class applier_changes_test : public test::applier_world {
protected:
  using names = std::vector<std::string>;
  static constexpr auto members = command::list::subscriber;

  void listen() {
    auto x = options();
    x.listener = heard;
    aut = sys.spawn(applier, x);
    settle();
  }

  apply_order_ptr order_of(const std::vector<command::any>& commands,
                           std::vector<apply_order::origin> own = {}) {
    auto res = std::make_shared<apply_order>(*order(commands));
    res->origins = std::move(own);
    return res;
  }

  static command::any flagged(std::uint16_t flags) {
    auto res = message("g", "");
    res.flags = flags;
    return res;
  }

  std::shared_ptr<recording_listener> heard
    = std::make_shared<recording_listener>();
  std::vector<channel_news>& news = heard->news;
  channel_key g{2, "g"};
};

TEST_F(applier_changes_test, says_nothing_but_the_answer_of_a_whole_proposal) {
  listen();
  run({message("g", "1"), message("g", "2")});
  run({command::members_add{g, members, false, {"a"}}});
  EXPECT_EQ(answers.size(), 2u);
  EXPECT_TRUE(news.empty());
  EXPECT_EQ(heard->commands.size(), 1u);
}

TEST_F(applier_changes_test, tells_neighbours_together_and_no_duplicate) {
  listen();
  send(order_of({message("g", "1"), message("g", "2"), message("g", "1"),
                 message("h", "1")}));
  ASSERT_EQ(news.size(), 2u);
  EXPECT_EQ(news[0].channel, g);
  EXPECT_EQ(news[0].entries.size(), 2u);
  EXPECT_TRUE(news[0].pushed);
  EXPECT_EQ(news[1].channel.id, "h");
}

TEST_F(applier_changes_test, tells_a_message_before_its_lists_change) {
  listen();
  send(order_of({command::members_add{g, members, false, {"a"}},
                 message("g", "1"), command::members_clear{g, members}}));
  ASSERT_EQ(news.size(), 3u);
  EXPECT_EQ(news[1].lists->subscribers, names{"a"});
  EXPECT_TRUE(news[2].changes);
}

TEST_F(applier_changes_test, puts_an_answer_between_the_news_around_it) {
  auto one = message("g", "");
  apply_progress x{order_of({one, one, one}, {{proposer, 1, 1, 1}})};
  for (message_seq seq = 1; seq <= 3; ++seq)
    x.note({.chan_no = 1, .seq = seq}, 0);
  change_notifier notifier{{heard, [&](auto, auto) { return g; },
                            [](auto&) { return nullptr; }, [] {}}};
  change_notifier::cursor at;
  EXPECT_NE(notifier.tell(x, at), nullptr);
  EXPECT_EQ(news.size(), 1u);
  EXPECT_EQ(notifier.tell(x, at), nullptr);
  EXPECT_EQ(news.at(1).results.at(0).seq, 3u);
}

TEST_F(applier_changes_test, names_request_and_place_of_a_parted_proposal) {
  listen();
  send(order_of({message("g", "1")}, {{proposer, 9, 0, 1, 0, 1}}));
  send(order_of({message("g", "2"), message("g", "3")},
                {{proposer, 9, 1, 1, 1, 0}}));
  ASSERT_EQ(news.size(), 3u);
  EXPECT_EQ(news[0].request, 9u);
  EXPECT_EQ(news[1].request, 0u);
  EXPECT_EQ(news[2].request, 9u);
  EXPECT_EQ(news[2].first, 1u);
  EXPECT_EQ(answers.size(), 1u);
}

TEST_F(applier_changes_test,
       has_no_message_pushed_that_is_not_for_subscribers) {
  listen();
  send(order_of({flagged(command::append_flags::no_fan_out)}));
  EXPECT_FALSE(news.at(0).pushed);
}

TEST_F(applier_changes_test, has_nothing_pushed_that_was_there_at_the_start) {
  auto old = order_of({message("g", "1"), command::user_put{"a", ""}});
  driver.report.next_position = old->items.back().pos + 1;
  listen();
  send(old);
  send(order_of({message("g", "2"), command::user_put{"b", ""}}));
  EXPECT_FALSE(news.at(0).pushed);
  EXPECT_TRUE(news.at(1).pushed);
  EXPECT_TRUE(heard->commands.at(0).second);
  EXPECT_FALSE(heard->commands.at(1).second);
}

TEST_F(applier_changes_test, tells_what_is_applied_before_it_waits_for_a_cut) {
  listen();
  hold = true;
  std::vector<command::any> all{message("g", "1")};
  all.reserve(1'001);
  for (int i = 0; i < 1'000; ++i)
    all.emplace_back(command::user_put{std::to_string(i), ""});
  send(order_of(all));
  EXPECT_TRUE(progress.empty());
  EXPECT_EQ(news.size(), 1u);
}

TEST_F(applier_changes_test, waits_until_channels_have_worked_off_their_news) {
  listen();
  std::vector<command::any> all(change_notifier::weight_max
                                / change_notifier::weight_of_one);
  for (std::size_t i = 0; i < all.size(); ++i)
    all[i] = message(i % 2 == 0 ? "g" : "h", "");
  send(order_of(all));
  send(order_of({message("g", "")}));
  EXPECT_EQ(progress.size(), 1u);
  news.clear();
  settle();
  EXPECT_EQ(progress.size(), 2u);
}

TEST_F(applier_changes_test, says_who_has_no_conversation) {
  listen();
  run({command::conversations_open{g, 0, 0, {"a"}}});
  EXPECT_EQ(*fetch<names>(fetch_unopened{g, {"a", "b"}, {}}), names{"b"});
}

} // namespace
} // namespace jindou::storage
