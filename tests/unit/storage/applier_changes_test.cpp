#include "messages/log/changes/apply_observer.hpp"
#include "tests/unit/storage/applier_world.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {
namespace {

/// Writes down each call. A uid that joins has a "+", one that leaves a "-".
struct recording_observer : apply_observer {
  void before_message(group_id, record::log_index index) override {
    calls.emplace_back("message");
    last_index = index;
  }

  void before_change(subscriber_change x) override {
    auto& text = calls.emplace_back(x.channel.id);
    for (auto& uid : x.joining)
      text += " +" + uid;
    for (auto& uid : x.leaving)
      text += " -" + uid;
  }

  void on_replaced(group_id) override {
    // nop
  }

  std::vector<std::string> calls;
  record::log_index last_index = 0;
};

/// Records the notifications that the channel actors would receive.
struct recording_listener : applied_listener {
  void on_channel_change(channel_news x, const read_fun& read) override {
    x.lists = read(x.channel);
    notifications.push_back(std::move(x));
  }

  void on_command(const command::any& x, bool replayed) override {
    commands.emplace_back(command::op_of(x), replayed);
  }

  apply_observer* observer() const override {
    return previews.get();
  }

  std::unique_ptr<recording_observer> previews;
  std::vector<channel_news> notifications;
  std::vector<std::pair<command::op, bool>> commands;
};

class applier_changes_test : public test::applier_world {
protected:
  using names = std::vector<std::string>;
  static constexpr auto members = command::list::subscriber;

  void listen() {
    auto x = options();
    x.listener = listener;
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

  std::shared_ptr<recording_listener> listener
    = std::make_shared<recording_listener>();
  std::vector<channel_news>& notifications = listener->notifications;
  channel_key g{2, "g"};
};

TEST_F(applier_changes_test, previews_who_really_joins_or_leaves) {
  listener->previews = std::make_unique<recording_observer>();
  listen();
  auto x = order({command::members_add{g, members, false, {"a", "b"}},
                  message("g", "1"),
                  command::members_add{g, members, false, {"b", "c"}},
                  command::members_add{g, command::list::deny, false, {"x"}},
                  command::members_remove{g, members, {"a", "x"}},
                  command::members_add{g, members, true, {"d", "c", "d"}},
                  command::members_clear{g, members}});
  send(x);
  EXPECT_EQ(listener->previews->calls, (names{"g +a +b", "message", "g +c",
                                              "g -a", "g +d -b", "g -c -d"}));
  EXPECT_EQ(listener->previews->last_index, x->first + 1);
}

TEST_F(applier_changes_test, sends_only_the_response_to_a_whole_proposal) {
  listen();
  run({message("g", "1"), message("g", "2")});
  run({command::members_add{g, members, false, {"a"}}});
  EXPECT_EQ(answers.size(), 2u);
  EXPECT_TRUE(notifications.empty());
  EXPECT_EQ(listener->commands.size(), 1u);
}

TEST_F(applier_changes_test, batches_notifications_and_skips_duplicates) {
  listen();
  send(order_of({message("g", "1"), message("g", "2"), message("g", "1"),
                 message("h", "1")}));
  ASSERT_EQ(notifications.size(), 2u);
  EXPECT_EQ(notifications[0].channel, g);
  EXPECT_EQ(notifications[0].entries.size(), 2u);
  EXPECT_TRUE(notifications[0].pushed);
  EXPECT_EQ(notifications[1].channel.id, "h");
}

TEST_F(applier_changes_test, notifies_of_a_message_before_lists_change) {
  listen();
  send(order_of({command::members_add{g, members, false, {"a"}},
                 message("g", "1"), command::members_clear{g, members}}));
  ASSERT_EQ(notifications.size(), 3u);
  EXPECT_EQ(notifications[1].lists->subscribers, names{"a"});
  EXPECT_TRUE(notifications[2].changes);
}

TEST_F(applier_changes_test, keeps_responses_and_notifications_in_order) {
  auto one = message("g", "");
  apply_progress x{order_of({one, one, one}, {{proposer, 1, 1, 1}})};
  for (message_seq seq = 1; seq <= 3; ++seq)
    x.note({.chan_no = 1, .seq = seq}, 0);
  change_notifier notifier{{listener, [&](auto, auto) { return g; },
                            [](auto&) { return nullptr; },
                            std::make_shared<storage::notification_load>()}};
  change_notifier::cursor at;
  EXPECT_NE(notifier.notify(x, at), nullptr);
  EXPECT_EQ(notifications.size(), 1u);
  EXPECT_EQ(notifier.notify(x, at), nullptr);
  EXPECT_EQ(notifications.at(1).results.at(0).seq, 3u);
}

TEST_F(applier_changes_test, notifies_only_of_new_edits_and_deletions) {
  const command::message_edit edit{};
  const command::messages_delete removal{};
  apply_progress x{
    order_of({edit, edit, edit, removal, removal, message("g", "")})};
  x.note({.chan_no = 1, .seq = 1, .changed = 1}, 0); // from before the start
  x.note({.duplicate = true, .chan_no = 1, .seq = 1, .changed = 1}, 0);
  x.note({.chan_no = 1, .seq = 1, .changed = 2}, 0);
  x.note({.chan_no = 1, .changed = 0}, 0);
  x.note({.chan_no = 1, .changed = 5}, 0);
  x.note({.chan_no = 1, .seq = 2}, 0);
  change_notifier notifier{
    {listener, [&](auto, auto) { return g; }, [](auto&) { return nullptr; },
     std::make_shared<storage::notification_load>(), x.order()->items[1].pos}};
  change_notifier::cursor at;
  notifier.notify(x, at);
  ASSERT_EQ(notifications.size(), 3U);
  EXPECT_EQ(notifications[0].results.at(0).changed, 2U);
  EXPECT_EQ(notifications[1].results.at(0).changed, 5U);
  EXPECT_EQ(notifications[1].results.size(), 1U);
  EXPECT_TRUE(notifications[0].pushed && notifications[1].pushed);
}

TEST_F(applier_changes_test, names_request_and_offset_of_a_split_proposal) {
  listen();
  send(order_of({message("g", "1")}, {{proposer, 9, 0, 1, 0, 1}}));
  send(order_of({message("g", "2"), message("g", "3")},
                {{proposer, 9, 1, 1, 1, 0}}));
  ASSERT_EQ(notifications.size(), 3u);
  EXPECT_EQ(notifications[0].request, 9u);
  EXPECT_EQ(notifications[1].request, 0u);
  EXPECT_EQ(notifications[2].request, 9u);
  EXPECT_EQ(notifications[2].first, 1u);
  EXPECT_EQ(answers.size(), 1u);
}

TEST_F(applier_changes_test, does_not_push_a_message_without_fan_out) {
  listen();
  send(order_of({flagged(command::append_flags::no_fan_out)}));
  EXPECT_FALSE(notifications.at(0).pushed);
}

TEST_F(applier_changes_test, does_not_push_entries_from_before_the_start) {
  auto old = order_of({message("g", "1"), command::user_put{"a", ""}});
  driver.report.next_position = old->items.back().pos + 1;
  listen();
  send(old);
  send(order_of({message("g", "2"), command::user_put{"b", ""}}));
  EXPECT_FALSE(notifications.at(0).pushed);
  EXPECT_TRUE(notifications.at(1).pushed);
  EXPECT_TRUE(listener->commands.at(0).second);
  EXPECT_FALSE(listener->commands.at(1).second);
}

TEST_F(applier_changes_test, notifies_before_waiting_for_a_state_checkpoint) {
  listen();
  hold = true;
  std::vector<command::any> all{message("g", "1")};
  all.reserve(1'001);
  for (int i = 0; i < 1'000; ++i)
    all.emplace_back(command::user_put{std::to_string(i), ""});
  send(order_of(all));
  EXPECT_TRUE(progress.empty());
  EXPECT_EQ(notifications.size(), 1u);
}

TEST_F(applier_changes_test, pauses_while_many_notifications_are_pending) {
  listen();
  std::vector<command::any> all(change_notifier::weight_max
                                / change_notifier::weight_of_one);
  for (std::size_t i = 0; i < all.size(); ++i)
    all[i] = message(i % 2 == 0 ? "g" : "h", "");
  send(order_of(all));
  send(order_of({message("g", "")}));
  EXPECT_EQ(progress.size(), 1u);
  notifications.clear();
  settle();
  EXPECT_EQ(progress.size(), 2u);
}

TEST_F(applier_changes_test, lists_users_without_a_conversation) {
  listen();
  run({command::conversations_open{g, 0, 0, {"a"}}});
  EXPECT_EQ(*fetch<names>(fetch_unopened{g, {"a", "b"}, {}}), names{"b"});
}

} // namespace
} // namespace jindou::storage
