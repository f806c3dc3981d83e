#include "messages/chat/conversations/inbox_mark_row.hpp"
#include "messages/chat/pins/pin_tables.hpp"
#include "messages/policy/attention.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/conversations/settings_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/users/scans/user_removal.hpp"
#include "storage/state/reads/state_views.hpp"
#include "tests/support/found_places.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <optional>
#include <string>
#include <utility>

// Tests pinned messages, the archive, the unread mark and the quote of a draft.

namespace jindou::test {

namespace {

/// The channel has the messages 1 to 3, and ann has read them.
struct inbox_rules_test : testing::Test, revision_world {
  using mode = command::conversation_put::mode;

  inbox_rules_test() {
    raise_level();
    for (int i = 1; i <= 3; ++i)
      send("a", i);
    run(command::channel_put{a, 0});
    run(command::conversation_put{.uid = "ann", .channel = a, .read_to = 3});
  }

  errc pin(message_seq seq, const std::string& uid = "ann",
           message_seq hidden_to = 0) {
    return run(command::pin_put{a, seq, 70 + seq, uid, true, hidden_to}).error;
  }

  std::string pins() {
    std::string res;
    const auto all
      = node.replica().rows().list(keyed::rows_with<keyed::pin_row>(a));
    for (const auto& x : *all)
      res += std::to_string(x.seq) + " ";
    return res;
  }

  /// True if the catch-up names the pins after `change`.
  bool changes_pins(auto change) {
    const auto before = node.replica().mark().applied;
    change();
    return storage::channel_news_of(node.replica(), a, before)->pins;
  }

  errc mark(message_seq last, std::optional<bool> archived,
            std::optional<bool> unread = {}) {
    return run(command::inbox_marks_put{"ann", a, last, archived, unread})
      .error;
  }

  /// Like the HTTP call, which settles the archive before it changes `mute`.
  void mute(message_seq last, bool on) {
    mark(last, {});
    run(command::settings_put{"ann", a, muted = on});
  }

  /// Returns the marks while the channel ends with the message `last`.
  std::string marks(message_seq last) {
    const auto all = storage::view_of(
      fetch_conversations{"ann", command::conversation_kind::chat, {}, 9, {}},
      node.replica());
    const auto x
      = policy::attention_of(all->back(), {.last_seq = last, .muted = muted});
    return std::string{x.is_archived ? "archived " : ""}
           + (x.is_marked ? "unread " : "");
  }

  bool has_marks() {
    return *node.replica().rows().has<keyed::inbox_mark_row>("ann");
  }

  message_seq draft_reply() {
    const auto all
      = storage::view_of(fetch_settings{"ann", {a}, {}}, node.replica());
    return all->empty() ? 0 : all->front().draft_reply_seq;
  }

  bool muted = false;
};

} // namespace

TEST_F(inbox_rules_test, pins_only_a_message_that_exists) {
  run(deletion({2}));
  hide("a", 1);
  for (const message_seq seq : {0, 1, 2, 4})
    EXPECT_EQ(pin(seq), errc::not_found) << seq;
  EXPECT_TRUE(changes_pins([this] { pin(3); }));
  EXPECT_FALSE(changes_pins([this] { pin(3, "ben"); }));
  EXPECT_TRUE(
    changes_pins([this] { run(command::pin_put{a, 3, 73, "ben", false}); }));
  EXPECT_EQ(pins(), "");
}

TEST_F(inbox_rules_test, replaces_only_a_hidden_pin_at_the_limit) {
  for (int i = 4; i <= 22; ++i)
    send("a", i);
  for (message_seq seq = 2; seq <= 21; ++seq)
    EXPECT_EQ(pin(seq), errc::none);
  EXPECT_EQ(pin(22, "ben", 1), errc::too_large);
  EXPECT_EQ(pin(21), errc::none);
  EXPECT_EQ(pin(22, "ben", 5), errc::none);
  EXPECT_TRUE(pins().starts_with("3 4 ") && pins().ends_with(" 21 22 "));
}

TEST_F(inbox_rules_test, ends_a_pin_with_its_message_and_tells_the_catch_up) {
  command::append_message fleeting;
  fleeting.message_id = node.make.head().index;
  fleeting.channel_type = a.type;
  fleeting.channel_id = a.id;
  fleeting.expire = 1;
  run(fleeting);
  send("a", 5);
  for (message_seq seq = 1; seq <= 4; ++seq)
    pin(seq);
  EXPECT_FALSE(changes_pins([this] { run(edit(5, "not pinned")); }));
  EXPECT_TRUE(changes_pins([this] { run(edit(3, "pinned")); }));
  EXPECT_TRUE(changes_pins([this] { run(deletion({2})); }));
  EXPECT_TRUE(changes_pins([this] { hide("a", 1); }));
  EXPECT_EQ(pins(), "3 4 ");
  node.state_checkpoint();
  terms.now = node.make.head().log_time + 3'600'000;
  terms.expire = true;
  EXPECT_TRUE(changes_pins([this] { remove(); }));
  EXPECT_EQ(pins(), "3 ");
  EXPECT_TRUE(changes_pins([this] { hide("a"); }));
  EXPECT_EQ(pins(), "");
}

TEST_F(inbox_rules_test, has_no_pins_in_a_disbanded_group) {
  for (const command::any& disband :
       {command::any{command::channel_disband{a}},
        command::any{command::channel_put{a, command::channel_flags::disband}},
        command::any{
          command::flag_put{a, command::channel_flags::disband, true}}}) {
    run(command::channel_put{a, 0});
    EXPECT_EQ(pin(1), errc::none);
    run(disband);
    EXPECT_EQ(pins(), "");
    EXPECT_EQ(pin(1), errc::disbanded);
  }
}

TEST_F(inbox_rules_test, erases_the_pins_and_marks_of_a_user) {
  pin(1, "<gus>");
  pin(2);
  run(command::conversation_put{"<gus>", a});
  run(command::inbox_marks_put{"<gus>", a, 3, true, true});
  run(command::draft_put{{"<gus>", a, {}, {}, "draft"}, 2});
  node.save_to_tables();
  storage::scanned_store store{node.connect()};
  expect_same_with_finder(store, "<gus>", true);
  EXPECT_TRUE(changes_pins([&] {
    for (storage::user_removal walk{store, 1, "<gus>", true}; walk.busy();) {
      const auto step = *walk.step();
      for (const auto& x : step.commands)
        EXPECT_EQ(run(x).error, errc::none);
    }
  }));
  erase();
  EXPECT_EQ(pins(), "2 ");
  EXPECT_FALSE(files_hold("<gus>"));
}

TEST_F(inbox_rules_test, brings_an_archived_chat_back_unless_it_is_muted) {
  mark(3, true);
  EXPECT_EQ(marks(3) + "|" + marks(4), "archived |");
  mute(4, true);
  EXPECT_EQ(marks(4), "") << "muting must not archive it again";
  mark(4, true);
  EXPECT_EQ(marks(6), "archived ");
  mute(6, false);
  EXPECT_EQ(marks(6) + "|" + marks(7), "archived |");
  run(command::inbox_marks_put{"ann", a, 7, true, {}, 1});
  EXPECT_EQ(marks(7), "") << "the user has not seen message 7";
}

TEST_F(inbox_rules_test, keeps_the_unread_mark_until_the_user_reads_again) {
  mark(4, {}, true);
  run(command::marks_put{{}, {{"ann", a, 4}}});
  EXPECT_EQ(marks(5), "unread ") << "a late mark of the earlier reading";
  run(command::marks_put{{}, {{"ann", a, 5}}});
  EXPECT_EQ(marks(5), "");
  mark(5, true, true);
  run(command::conversation_put{"ann", a, 0, 4, 0, mode::raise});
  EXPECT_EQ(marks(5), "archived unread ");
  run(command::conversation_put{"ann", a, 0, 5, 0, mode::raise});
  EXPECT_EQ(marks(5), "archived ");
}

TEST_F(inbox_rules_test, a_lower_read_position_brings_no_ended_mark_back) {
  const command::conversation_put lower{"ann", a, 0, 1, 0, mode::overwrite};
  mark(4, {}, true);
  run(command::marks_put{{}, {{"ann", a, 4}}});
  run(lower);
  EXPECT_EQ(marks(5), "unread ");
  run(command::marks_put{{}, {{"ann", a, 5}}});
  run(lower);
  EXPECT_EQ(marks(5), "");
}

TEST_F(inbox_rules_test, has_marks_only_for_a_listed_chat) {
  mark(3, true, true);
  run(command::conversation_put{"ann", a, 0, 0, 3, mode::raise_existing});
  EXPECT_EQ(mark(3, true), errc::not_found);
  EXPECT_FALSE(has_marks());
  EXPECT_EQ(mark(4, true), errc::none);
  EXPECT_TRUE(has_marks());
  run(command::conversations_drop{a, {"ann"}});
  EXPECT_EQ(mark(4, {}, true), errc::not_found);
  EXPECT_EQ(mark(4, false, false), errc::none);
  EXPECT_FALSE(has_marks());
}

TEST_F(inbox_rules_test, keeps_a_quote_only_with_its_draft) {
  run(command::draft_put{{"ann", a, {}, {}, "yes"}, 2});
  run(command::settings_put{"ann", a, true});
  EXPECT_EQ(draft_reply(), 2U);
  EXPECT_EQ(run(command::draft_put{{"ann", a, {}, {}, "yes"}, 3}).changed, 1U);
  EXPECT_EQ(draft_reply(), 3U);
  run(command::settings_put{"ann", a, {}, {}, "no"});
  EXPECT_EQ(draft_reply(), 0U);
  run(command::draft_put{{"ann", a, {}, {}, ""}, 2});
  EXPECT_FALSE(*node.replica().rows().has<keyed::draft_reply_row>("ann"));
}

} // namespace jindou::test
