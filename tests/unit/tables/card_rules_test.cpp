#include "messages/catalog/feature_tables.hpp"
#include "messages/chat/history/message_details.hpp"
#include "messages/chat/threads/card_state.hpp"
#include "messages/chat/threads/card_terms.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/chat/threads/card_rules.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Tests which presses of a card count.

namespace jindou::test {

namespace {

/// Each character of `ids` is a button. `label` is that of the button "y".
struct test_card {
  int price = 200;
  std::string text = "Repair?";
  std::string ids = "yn";
  std::string label = "Accept";
  std::string url = {};
  /// The value of `pressable_by`.
  std::string pressers = "null";

  std::string json() const {
    std::string buttons;
    for (const auto id : ids)
      buttons += R"({"id":")" + std::string(1, id) + R"(","label":")"
                 + (id == 'y' ? label : "Other") + R"("},)";
    if (!url.empty())
      buttons += R"({"label":"Quote","url":")" + url + R"("},)";
    return R"({"type":1200,"price":)" + std::to_string(price)
           + R"(,"pressable_by":)" + pressers + R"(,"content":")" + text
           + R"(","buttons":[)" + buttons + "0]}";
  }
};

/// The card is the message 1. The id of each message is 100 plus its number.
struct card_world : revision_world {
  command::append_message message(const char* uid, std::string_view payload) {
    command::append_message x;
    x.message_id = ++last_id;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.from_uid = uid;
    x.payload = payload;
    return x;
  }

  void send_card(const test_card& first = {}) {
    const auto payload = first.json();
    auto x = message("shop", payload);
    x.flags = command::append_flags::no_duplicate_check;
    run(x);
  }

  void change(const test_card& to, std::optional<bool> keep = {}) {
    const auto x = at(1);
    const auto payload = to.json();
    const auto id = std::to_string(x.version);
    const edit_wish wish{
      payload, x.version, id, {}, {}, true, has_level() ? keep : std::nullopt};
    EXPECT_EQ(run(*edit_of(a, x, wish)).error, errc::none);
  }

  /// `more` continues the member `reply`. Returns the stored row, if any.
  keyed::press_row send_press(const char* uid, const std::string& id,
                              const std::string& more) {
    const auto payload = R"({"choice":")" + id
                         + R"(","reply":{"message_id":101,"message_seq":1)"
                         + more + '}';
    auto x = message(uid, payload);
    const auto claim = reply_in(payload);
    x.flags = command::append_flags::has_reply;
    x.reply = claim.link;
    auto details = details_of_press(x, claim, since_join);
    details.flags |= old_flags;
    details.card_version = old_flags != 0 ? 1 : details.card_version;
    if (has_level())
      x.put_details(details);
    const auto seq = run(x).seq;
    if (!has_level())
      return {};
    const auto row = *rows().find<keyed::press_row>(a, message_seq{1}, seq);
    return row.value_or(
      keyed::press_row{.channel = a, .verdict = press_verdict::no_card});
  }

  keyed::press_row press_row_of(const char* uid, const char* id, int version) {
    return send_press(uid, id,
                      R"(},"card_version":)" + std::to_string(version));
  }

  press_verdict press(const char* uid, const char* id, int version) {
    return press_row_of(uid, id, version).verdict;
  }

  press_verdict press_quoting(const char* id, const std::string& text) {
    return send_press("ann", id, R"(,"payload":{"content":")" + text + "\"}}")
      .verdict;
  }

  void add_members(int count) {
    std::vector<std::string> all(static_cast<std::size_t>(count));
    for (auto& x : all)
      x = "member" + std::to_string(--count);
    run(command::members_add{a, command::list::subscriber, false, all});
  }

  /// Presses the button "y" as our client does. Returns the sequence number.
  message_seq vote(const std::string& label = "Accept", int version = 0) {
    return send_press("ann", "y",
                      R"(},"type":1,"content":")" + label
                        + R"(","card_version":)" + std::to_string(version))
      .press;
  }

  storage::channel& group() {
    return **node.replica().channels().find(a.type, a.id);
  }

  /// Counts what is unread after the card.
  message_seq unread_for(const char* uid) {
    auto& in = node.replica();
    const auto own = *storage::own_messages_of(in, group(), uid, 1);
    return *storage::readable_seqs{in, group(), nullptr}.count_unread(
      1, group().head.last_seq, own);
  }

  std::optional<std::string> notified_of(message_seq press) {
    return *storage::sender_of_pressed_card(node.replica(), group(), press);
  }

  card_state card() {
    const auto row = *rows().find<keyed::card_row>(a, message_seq{1});
    return card_state::decode(row.value_or(keyed::card_row{}).state)
      .value_or(card_state{});
  }

  /// Lists the user's presses that count, or returns "changed".
  std::string shown_to(const std::string& uid) {
    const message_seq seq = 1;
    const auto outdated = *rows().find<keyed::outdated_press_row>(a, seq, uid);
    const auto own = own_presses_of(
      card(),
      *rows().list(keyed::rows_with<keyed::first_press_row>(a, seq, uid)),
      outdated ? outdated->press : 0);
    std::string res = own.card_changed ? "changed" : "";
    for (const auto& x : own.counting)
      res += std::to_string(x.press);
    return res;
  }

  /// Lists how the presses look: accepted, ended, rejected or unknown.
  std::string looks() {
    const message_seq seq = 1;
    const auto terms = *rows().find<keyed::card_terms_row>(a, seq);
    const auto open
      = last_open_state(card(), terms.value_or(keyed::card_terms_row{}));
    const auto all = *rows().list(keyed::rows_with<keyed::press_row>(a, seq));
    std::string res;
    for (const auto& x : all)
      res += "?aer"[static_cast<int>(state_of_press(open, x))];
    return res;
  }

  bool has_level() {
    return node.replica().mark().feature_level >= eighth_feature_level;
  }

  storage::keyed_tables& rows() {
    return node.replica().rows();
  }

  message_id last_id = 100;
  bool since_join = false;
  /// The client message number of the next presses.
  /// Makes a press one on version 1, as release 0.9.0 has logged it.
  std::uint16_t old_flags = 0;
};

struct card_rules_test : testing::Test, card_world {
  using enum press_verdict;

  card_rules_test() {
    begin_at_level(eighth_feature_level);
    send_card();
  }
};

struct card_terms_test : testing::Test, card_world {
  using enum press_verdict;

  card_terms_test() {
    begin_at_level(ninth_feature_level);
  }
};

} // namespace

TEST_F(card_rules_test, ends_a_press_that_was_stored_before_a_new_price) {
  EXPECT_EQ(press("ann", "y", 0), first);
  EXPECT_EQ(press("ben", "n", 0), late);
  node.state_checkpoint();
  change({.price = 2'000});
  EXPECT_EQ(shown_to("ann") + shown_to("ben") + shown_to("cat"),
            "changedchanged");
  EXPECT_EQ(press("ann", "y", 1), first);
  EXPECT_EQ(shown_to("ann"), "4");
}

TEST_F(card_rules_test, rejects_a_press_that_arrives_after_a_new_price) {
  change({.price = 2'000});
  EXPECT_EQ(press("ann", "y", 0), card_changed);
  EXPECT_EQ(press("eve", "y", 2), card_changed);
  EXPECT_EQ(shown_to("ann"), "changed");
  EXPECT_EQ(press("ann", "y", 1), first);
  EXPECT_EQ(shown_to("ann"), "4");
}

TEST_F(card_rules_test, ends_only_the_presses_of_a_button_with_a_new_label) {
  press("ann", "y", 0);
  press("ben", "n", 0);
  change({.label = "Pay"});
  EXPECT_EQ(shown_to("ann") + shown_to("ben"), "changed3");
  // The back end has ignored the late press, and waits for a first one.
  EXPECT_EQ(card().first, 0U);
  EXPECT_EQ(press("cat", "n", 0), first);
}

TEST_F(card_rules_test, asks_again_if_the_first_of_two_own_presses_has_ended) {
  press("ann", "y", 0);
  press("ann", "n", 0);
  change({.ids = "n"});
  EXPECT_EQ(shown_to("ann"), "changed3");
  EXPECT_EQ(press("ann", "n", 1), first);
  EXPECT_EQ(shown_to("ann"), "3");
}

TEST_F(card_rules_test, keeps_a_press_after_a_new_text_and_notes_the_old_one) {
  const auto before = press_row_of("ann", "y", 0);
  EXPECT_EQ(before.seen_text, card().text);
  change({.text = "1 vote"});
  EXPECT_EQ(shown_to("ann"), "2");
  EXPECT_NE(before.seen_text, card().text);
  const auto after = press_row_of("ben", "y", 0);
  EXPECT_EQ(after.verdict, late);
  EXPECT_EQ(after.seen_text, 0U);
  EXPECT_EQ(press_row_of("cat", "y", 1).seen_text, card().text);
}

TEST_F(card_rules_test, lets_an_edit_keep_or_end_all_presses) {
  press("ann", "y", 0);
  change({.price = 1, .label = "Accept (1)"}, true);
  EXPECT_EQ(press("ben", "y", 0), late);
  EXPECT_EQ(press_quoting("y", "Repair?"), late);
  EXPECT_EQ(shown_to("ann"), "2");
  change({.price = 1, .label = "Accept (1)"}, false);
  EXPECT_EQ(press("ben", "y", 1), card_changed);
  EXPECT_EQ(press("ann", "y", 2), first);
}

TEST_F(card_rules_test, starts_a_button_that_comes_back_without_presses) {
  press("ann", "y", 0);
  change({.ids = "b"}, true);
  EXPECT_EQ(press("ann", "b", 1), first);
  change({}, true);
  EXPECT_EQ(shown_to("ann"), "");
  EXPECT_EQ(press("ben", "y", 0), card_changed);
  EXPECT_EQ(press_quoting("y", ""), first);
}

TEST_F(card_rules_test, judges_a_press_without_a_version_by_its_quote) {
  change({.price = 2'000, .text = "For 2,000?"});
  EXPECT_EQ(press_quoting("y", "Repair?"), card_changed);
  EXPECT_EQ(press_quoting("y", ""), version_unknown);
  EXPECT_EQ(press_quoting("y", "For 2,000?"), first);
  change({.price = 3'000, .text = "For 2,000?", .ids = "ync"});
  EXPECT_EQ(press_quoting("y", "For 2,000?"), version_unknown);
  EXPECT_EQ(press_quoting("c", ""), first);
}

TEST_F(card_rules_test, stores_no_clue_for_each_vote_of_a_long_tally) {
  for (int i = 1; i < 300; ++i)
    change({.text = std::to_string(i), .ids = "y"});
  node.state_checkpoint();
  EXPECT_LT(count("card_clue"), 110);
  change({.price = 1, .text = "New", .ids = "y"});
  EXPECT_EQ(press_quoting("y", "250"), version_unknown);
}

TEST_F(card_rules_test, lets_no_invalid_press_be_the_first) {
  run(command::members_add{a, command::list::subscriber, false, {"late"}});
  since_join = true;
  EXPECT_EQ(press("late", "y", 0), hidden_card);
  EXPECT_EQ(press("eve", "z", 0), no_button);
  EXPECT_EQ(press("____system", "y", 0), no_user);
  EXPECT_EQ(
    send_press("eve", "y", R"(},"a":)" + std::string(5'000, '1')).verdict,
    unreadable);
  EXPECT_EQ(shown_to("eve") + shown_to("late"), "");
  since_join = false;
  EXPECT_EQ(press("late", "y", 0), first);
}

TEST_F(card_rules_test, keeps_its_rows_until_the_card_goes) {
  press("ann", "y", 0);
  run(deletion({2}));
  EXPECT_EQ(press("ann", "y", 0), late);
  change({.price = 1});
  press("ben", "y", 0);
  run(deletion({1}));
  node.state_checkpoint();
  for (const auto* table :
       {"card", "card_clue", "press", "outdated_press", "first_press"})
    EXPECT_EQ(count(table), 0) << table;
}

TEST_F(card_rules_test, keeps_a_vote_in_one_row_until_retention_removes_it) {
  add_members(11);
  for (int i = 0; i < 5; ++i)
    vote();
  EXPECT_EQ(notified_of(vote("Rude")), std::nullopt);
  EXPECT_EQ(notified_of(4), "shop");
  node.state_checkpoint();
  EXPECT_EQ(count("press_run") + count("line_run"), 2);
  run(deletion({3}));
  EXPECT_EQ(unread_for("shop"), 5U);
  EXPECT_EQ(unread_for("member0"), 1U);
  hide("a");
  remove();
  node.state_checkpoint();
  EXPECT_EQ(count("press_run") + count("line_run"), 0);
}

TEST_F(card_rules_test, keeps_a_vote_quiet_that_saw_an_earlier_tally) {
  add_members(11);
  for (int i = 1; i < 150; ++i)
    change({.label = "Accept " + std::to_string(i)}, true);
  vote("Accept 140", 140);
  EXPECT_EQ(unread_for("member0"), 0U);
  vote("Rude", 140);
  EXPECT_EQ(unread_for("member0"), 1U);
}

TEST_F(card_terms_test, lets_only_the_named_users_take_the_first_place) {
  send_card({.pressers = R"(["ann","cat"])"});
  EXPECT_EQ(press("ben", "y", 0), not_named);
  EXPECT_EQ(press("an", "y", 0), not_named);
  EXPECT_EQ(shown_to("ben"), "");
  EXPECT_EQ(press("ann", "n", 0), first);
  change({.pressers = R"(["ben"])"});
  EXPECT_EQ(press("ann", "y", 1), not_named);
  EXPECT_EQ(press("ben", "y", 1), first);
  change({});
  EXPECT_EQ(press("eve", "y", 2), first);
}

TEST_F(card_terms_test, lets_nobody_press_if_the_list_has_no_uid) {
  send_card();
  int version = 0;
  for (const auto* list :
       {"[]", R"("ann")", R"([["ann"]])", R"({"a":"ann"})"}) {
    change({.pressers = list});
    EXPECT_EQ(press("ann", "y", ++version), not_named) << list;
  }
}

TEST_F(card_terms_test, ends_the_presses_when_a_link_changes) {
  send_card({.url = "cheap"});
  press("ann", "y", 0);
  change({.text = "Other", .url = "cheap"});
  EXPECT_EQ(looks(), "a");
  change({.text = "Other", .url = "dear"});
  EXPECT_EQ(press("ben", "y", 1), card_changed);
  EXPECT_EQ(press_quoting("y", "Other"), version_unknown);
  EXPECT_EQ(press("ben", "y", 2), first);
  change({.url = "tally"}, true);
  EXPECT_EQ(looks(), "erra");
}

TEST_F(card_terms_test, keeps_the_look_of_the_presses_of_a_closed_card) {
  send_card();
  press("ann", "y", 0);
  press("ben", "n", 0);
  change({.label = "Pay"});
  change({.ids = "", .url = "receipt"});
  change({.text = "Done", .ids = ""});
  press("cat", "n", 1);
  EXPECT_EQ(looks(), "ear");
  change({});
  EXPECT_EQ(looks(), "eer");
}

TEST_F(card_terms_test, rejects_a_press_on_an_edit_that_a_restore_has_undone) {
  send_card();
  change({.text = "For 200?"});
  const auto time = at(1).updated;
  change({.text = "For 200? Hurry"});
  const auto press_at = [this](std::uint64_t ms) {
    return send_press("ann", "y",
                      R"(},"card_version":1,"card_updated_at_ms":)"
                        + std::to_string(ms))
      .verdict;
  };
  EXPECT_EQ(press_at(time + 1), card_changed);
  EXPECT_EQ(press_at(time + (std::uint64_t{1} << 32)), first);
  // Old entries have presses that name no time.
  old_flags = command::detail_flags::quotes_exactly
              | command::detail_flags::names_version;
  EXPECT_EQ(press_quoting("y", "For 20?"), card_changed);
  EXPECT_EQ(press_quoting("y", "For 200?"), late);
}

TEST(card_level_test, ends_the_presses_at_a_new_text_from_level_10_on) {
  using enum press_verdict;
  card_world x;
  x.begin_at_level(ninth_feature_level);
  x.send_card({.text = "100?"});
  EXPECT_EQ(x.press("ann", "y", 0), first);
  x.change({.text = "200?"});
  x.begin_at_level(tenth_feature_level);
  x.change({.text = "200?", .ids = "ync"});
  x.change({.text = "200? Hurry"}, true);
  EXPECT_EQ(x.looks(), "a");
  x.change({.text = "900?"});
  EXPECT_EQ(x.press("ben", "y", 3), card_changed);
  x.change({.text = "900?"}, false);
  EXPECT_EQ(x.press_quoting("y", "200?"), card_changed);
  EXPECT_EQ(x.press_quoting("y", "900?"), first);
  x.change({.text = "900? Accepted", .ids = ""});
  EXPECT_EQ(x.looks(), "erra");
}

TEST(card_level_test, ignores_links_and_pressers_below_level_9) {
  card_world x;
  const std::string only_ann = R"(["ann"])";
  x.begin_at_level(eighth_feature_level);
  x.send_card({.url = "cheap", .pressers = only_ann});
  EXPECT_EQ(x.press("ben", "y", 0), press_verdict::first);
  x.change({.url = "dear", .pressers = only_ann});
  x.begin_at_level(ninth_feature_level);
  EXPECT_EQ(x.press("cat", "y", 1), press_verdict::not_named);
  x.change({.text = "Other", .url = "dear", .pressers = only_ann});
  EXPECT_EQ(x.looks(), "ar");
  x.change({.text = "Other", .url = "dearer", .pressers = only_ann});
  EXPECT_EQ(x.looks(), "er");
}

TEST(card_level_test, counts_each_press_as_unread_below_level_8) {
  card_world x;
  x.begin_at_level(seventh_feature_level);
  x.add_members(11);
  x.send_card();
  x.vote();
  x.begin_at_level(eighth_feature_level);
  EXPECT_EQ(x.unread_for("member0"), 1U);
  x.vote();
  EXPECT_EQ(x.unread_for("member0"), 1U);
  EXPECT_EQ(x.unread_for("shop"), 2U);
}

TEST(card_level_test, keeps_the_presses_and_the_rules_of_level_7) {
  card_world x;
  x.begin_at_level(seventh_feature_level);
  x.send_card();
  x.press("ann", "n", 0);
  x.press("ben", "y", 0);
  x.change({.price = 2'000});
  auto line = x.message("shop", "");
  line.put_details({command::detail_flags::status_line});
  EXPECT_EQ(x.run(line).error, errc::corrupt);
  x.begin_at_level(eighth_feature_level);
  EXPECT_EQ(x.press("cat", "y", 0), press_verdict::card_changed);
  EXPECT_EQ(x.press("cat", "y", 1), press_verdict::late);
  EXPECT_EQ(x.press_quoting("y", "Other"), press_verdict::version_unknown);
  EXPECT_EQ(x.press_quoting("y", "Repair?"), press_verdict::late);
  EXPECT_EQ(x.card().first, 2U);
  EXPECT_EQ(x.shown_to("ben"), "3");
  x.change({.price = 3'000});
  EXPECT_EQ(x.shown_to("ben"), "changed");
}

TEST(card_level_test, frees_the_first_place_of_a_late_joiner_of_level_7) {
  card_world x;
  x.begin_at_level(seventh_feature_level);
  x.run(command::members_add{x.a, command::list::subscriber, false, {"ann"}});
  x.send_card();
  x.run(command::members_add{x.a, command::list::subscriber, false, {"late"}});
  x.press("late", "y", 0);
  x.begin_at_level(eighth_feature_level);
  x.since_join = true;
  EXPECT_EQ(x.press("ann", "y", 0), press_verdict::first);
}

} // namespace jindou::test
