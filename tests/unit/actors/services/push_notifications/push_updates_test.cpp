#include "actors/chat/push/service/updates/change_inbox.hpp"
#include "actors/chat/push/service/updates/shown_pushes.hpp"
#include "actors/chat/push/service/updates/update_rules.hpp"
#include "tests/unit/actors/services/push_notifications/push_samples.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace jindou::actors::device_push {

namespace {

class shown_pushes_test : public testing::Test {
protected:
  static channel_key chat(std::string id) {
    return {channel_type::group, std::move(id)};
  }

  static chat_push push_of(const std::string& id, std::string uid = "ben") {
    return {std::move(uid), chat(id), {test::waiting_message(1)}, "phone"};
  }

  /// Shape: `ids` is sorted.
  static push_effect counting(const std::vector<std::string>& ids) {
    auto all = std::make_shared<std::vector<channel_key>>();
    for (const auto& id : ids)
      all->push_back(chat(id));
    return {0, all};
  }

  void ring(const chat_push& push, const push_effect& effect) {
    x.begin(push, effect);
    ++wall_ms;
    x.accept(push, effect.preview, {0, wall_ms}, 0);
  }

  std::vector<chat_push> due_at(std::int64_t ms) {
    return x.take_due({ms, ms}, 999);
  }

  shown_pushes x{1 << 20};
  std::int64_t wall_ms = 0;
};

TEST_F(shown_pushes_test, checks_only_the_chats_that_a_device_has_got) {
  ring(push_of("a"), counting({"a", "b"}));
  x.on_change(chat("b"), "ben", 0);
  x.on_change(chat("a"), "cem", 0);
  x.on_change(chat("a"), "be", 0);
  EXPECT_TRUE(due_at(5'000).empty());
  x.on_change(chat("a"), "ben", 5'000);
  EXPECT_TRUE(due_at(5'999).empty());
  EXPECT_EQ(due_at(6'000).size(), 1U);
  EXPECT_TRUE(due_at(99'000).empty());
}

TEST_F(shown_pushes_test, knows_if_the_badge_lacks_the_last_notification) {
  ring(push_of("a"), counting({"a"}));
  EXPECT_FALSE(x.rang_outside_badge(push_of("a")));
  ring(push_of("muted"), counting({"a"}));
  EXPECT_TRUE(x.rang_outside_badge(push_of("a")));
  EXPECT_FALSE(x.rang_outside_badge(push_of("a", "cem")));
  ring(push_of("b"), counting({"a", "b"}));
  EXPECT_FALSE(x.rang_outside_badge(push_of("a")));
}

TEST_F(shown_pushes_test, checks_a_read_chat_only_if_a_message_changes) {
  ring(push_of("a"), {7});
  ring(push_of("a", "cem"), {0});
  x.on_change(chat("a"), "ben", 0);
  EXPECT_TRUE(due_at(1'000).empty());
  x.on_change(chat("a"), "", 1'000);
  const auto due = due_at(2'000);
  ASSERT_EQ(due.size(), 1U);
  EXPECT_EQ(due[0].shown.value().preview, 7U);
}

TEST_F(shown_pushes_test, needs_one_badge_for_many_chats_unless_it_fails) {
  ring(push_of("a"), counting({"a"}));
  ring(push_of("b"), counting({"a", "b"}));
  for (const auto* id : {"a", "b"})
    x.on_change(chat(id), "ben", 0);
  const auto due = due_at(1'000);
  ASSERT_EQ(due.size(), 2U);
  const auto cleared = x.begin(due[0], counting({}));
  EXPECT_FALSE(x.needs(due[1], true));
  x.reject(due[0], cleared, 9'000);
  EXPECT_TRUE(x.needs(due[1], true));
  EXPECT_TRUE(due_at(8'999).empty());
  EXPECT_EQ(due_at(9'000).size(), 2U);
}

TEST_F(shown_pushes_test, keeps_a_change_until_the_running_push_is_accepted) {
  for (const auto* id : {"a", "b"}) {
    x.begin(push_of(id), {7});
    x.on_change(chat(id), "", 0);
  }
  EXPECT_TRUE(due_at(5'000).empty());
  x.accept(push_of("a"), 7, {}, 0);
  x.reject(push_of("b"), {}, 0);
  const auto due = due_at(5'000);
  ASSERT_EQ(due.size(), 1U);
  EXPECT_EQ(due[0].channel.id, "a");
}

TEST_F(shown_pushes_test, replaces_no_newer_push_and_keeps_the_interval) {
  ring(push_of("a"), {7});
  x.on_change(chat("a"), "", 0);
  const auto update = due_at(1'000).at(0);
  EXPECT_TRUE(x.needs(update, false));
  x.begin(update, {8});
  x.accept(update, 8, {}, 11'000);
  x.on_change(chat("a"), "", 1'000);
  EXPECT_TRUE(due_at(10'999).empty());
  EXPECT_EQ(due_at(11'000).size(), 1U);
  ring(push_of("a"), {9});
  EXPECT_FALSE(x.needs(update, false));
}

TEST_F(shown_pushes_test, checks_a_message_after_its_lifetime) {
  auto push = push_of("a");
  push.all = {
    test::with_message(push.all[0], [](auto& y) { y.expires_ms = 500'000; })};
  ring(push, {7});
  x.on_change(chat("a"), "", 0);
  x.hurry(0);
  EXPECT_EQ(due_at(0).size(), 1U);
  x.hurry(0);
  EXPECT_TRUE(due_at(500'000).empty());
  EXPECT_EQ(due_at(501'000).size(), 1U);
  EXPECT_TRUE(due_at(999'000).empty());
}

TEST_F(shown_pushes_test, forgets_the_oldest_pushes_at_its_limits) {
  const auto knows = [this](const std::string& id, const std::string& uid) {
    x.on_change(chat(id), "", 0);
    return std::ranges::count(due_at(1'000), uid, &chat_push::uid) == 1;
  };
  ring(push_of("0", "cem"), {7});
  for (int i = 0; i < 2'000; ++i)
    ring(push_of(std::to_string(i)), {7});
  EXPECT_TRUE(knows("0", "cem"));
  EXPECT_FALSE(knows("1899", "ben"));
  EXPECT_TRUE(knows("1900", "ben"));
  for (int i = 0; i < 2'000; ++i)
    ring(push_of("a", std::to_string(i)), {7});
  EXPECT_FALSE(knows("0", "cem"));
  EXPECT_LE(x.bytes(), 1U << 20);
}

TEST(change_inbox_test, keeps_only_what_can_outdate_a_push_and_has_a_limit) {
  change_inbox x;
  x.add({{chat_change::kind::receipts, test::pushed_group},
         {chat_change::kind::reading, test::pushed_group, "ben"}});
  EXPECT_EQ(x.take().all.size(), 1U);
  for (int i = 0; i < 70'000; ++i)
    x.add(test::pushed_group, std::to_string(i));
  const auto found = x.take();
  EXPECT_GT(found.dropped, 0U);
  EXPECT_EQ(found.all.size() + found.dropped, 70'000U);
}

class update_rules_test : public testing::Test {
protected:
  bool replaces(const current_message& now, std::int64_t wall_ms = 0) const {
    return needs_replacement(update, facts, now, wall_ms);
  }

  chat_push update{
    .uid = "ben",
    .channel = test::pushed_group,
    .all = {test::with_message(test::waiting_message(5),
                               [](auto& x) { x.expires_ms = 90'000'000; })},
    .shown = shown_state{digest_of("old")}};
  push_facts facts{.may_read = true, .items = {{}}};
  const current_message edited{{}, "ann", "new"};
  const current_message recalled{skip_cause::recalled, "ann"};
};

TEST_F(update_rules_test, replaces_only_a_preview_that_has_changed) {
  EXPECT_FALSE(replaces({{}, "ann", "old"}));
  EXPECT_TRUE(replaces(edited));
  EXPECT_TRUE(replaces(recalled, 86'399'999));
  EXPECT_FALSE(replaces(recalled, 86'400'000));
  update.shown = shown_state{};
  EXPECT_FALSE(replaces(edited));
  EXPECT_FALSE(replaces(recalled));
}

TEST_F(update_rules_test, replaces_a_read_message_only_after_a_removal) {
  update.shown = shown_state{digest_of("old"), 80'000'000};
  EXPECT_TRUE(replaces({skip_cause::expired}, 90'000'000));
  facts.read_to = 5;
  EXPECT_FALSE(replaces({skip_cause::expired}, 90'000'000));
  EXPECT_TRUE(replaces({skip_cause::expired}, 80'000'000));
  EXPECT_FALSE(replaces(edited, 80'000'000));
}

TEST_F(update_rules_test, shows_no_edit_in_a_muted_chat_or_for_a_reaction) {
  facts.muted = true;
  EXPECT_FALSE(replaces(edited));
  EXPECT_TRUE(replaces(recalled));
  update.all[0].mentioned = true;
  EXPECT_TRUE(replaces(edited));
  update.all[0]
    = test::with_message(update.all[0], [](auto& x) { x.is_reaction = true; });
  EXPECT_FALSE(replaces(edited));
}

TEST_F(update_rules_test, shows_nothing_new_to_a_user_who_must_not_see_it) {
  for (const auto& one :
       {push_facts{.items = {{}}},
        push_facts{.may_read = true, .banned = true, .items = {{}}},
        push_facts{.may_read = true, .items = {{true}}}}) {
    facts = one;
    EXPECT_FALSE(replaces(edited));
    EXPECT_TRUE(replaces(recalled));
    const auto what
      = update_content_of(update, facts, edited, {"Team", "Ann", "new"});
    EXPECT_EQ(what.title + what.body, "");
  }
}

TEST_F(update_rules_test, names_no_erased_user) {
  const current_message gone{skip_cause::recalled};
  auto what = update_content_of(update, facts, gone, {"", "Ann"});
  EXPECT_EQ(what.title + what.data.at(1).second, "");
  facts.erased = true;
  what = update_content_of(update, facts, gone, {"", "Ann"});
  EXPECT_EQ(what.data,
            (decltype(what.data){{"uid", "ben"}, {"recalled", "1"}}));
}

} // namespace

} // namespace jindou::actors::device_push
