#include "messages/wire/frame.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/conversations/change_marks.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <string>
#include <vector>

// Tests what `apply` stores for the catch-up and reports for notices.

namespace jindou::storage {

namespace {

struct marks_world : test::revision_world {
  std::uint64_t now() {
    return node.replica().mark().applied;
  }

  /// Lists what has changed in "a": messages, extras, profile, members,
  /// removal.
  std::string news(std::uint64_t after) {
    const auto x = *channel_news_of(node.replica(), a, after);
    return std::string{x.messages ? "m" : ""} + (x.extras ? "e" : "")
           + (x.profile ? "p" : "") + (x.members ? "u" : "")
           + (x.removal ? "r" : "");
  }

  std::string news_by(const command::any& x) {
    const auto before = now();
    run(x);
    return news(before);
  }

  std::vector<chat_change> reported_by(const command::any& x) {
    std::vector<chat_change> res;
    node.replica().reported_changes = &res;
    run(x);
    node.replica().reported_changes = nullptr;
    return res;
  }

  command::members_add joining(std::vector<std::string> uids,
                               bool reset = false) const {
    return {a, command::list::subscriber, reset, std::move(uids)};
  }

  void join_and_leave(const channel_key& channel) {
    run(command::conversations_open{channel, 0, 0, {"ann"}});
    run(command::conversations_drop{channel, {"ann"}});
  }

  left_chats left(std::uint64_t after, const char* uid = "ann") {
    return *view_of(fetch_left_chats{uid, after, {}}, node.replica());
  }

  void send_streamed(const char* number, const char* from = "bot") {
    command::append_message x;
    x.message_id = node.make.head().index;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.client_msg_no = number;
    x.from_uid = from;
    x.setting = wire::setting::stream;
    owner = run(x).seq;
  }

  /// Returns a delta for the last streamed message, or without a text its end.
  command::event_put event(std::string_view text, const char* visibility = "",
                           std::string_view key = main_stream) {
    command::event_put x;
    x.channel = a;
    x.client_msg_no = at(owner).body.client_msg_no;
    x.from_uid = at(owner).body.from_uid;
    x.owner_seq = static_cast<std::uint32_t>(owner);
    x.effect = text.empty() ? event_effect::record : event_effect::append;
    x.event.key = key;
    x.event.event_id = std::to_string(now());
    x.event.visibility = visibility;
    x.event.status = text.empty() ? stream_status::closed : stream_status::none;
    x.event.text.assign(as_bytes(text).begin(), as_bytes(text).end());
    return x;
  }

  /// Reads all pages of extras.
  std::string extras(std::size_t limit = 99) {
    std::string res;
    for (fetch_extras query{a, 0, limit, {}};;) {
      const auto page = *view_of(query, node.replica());
      EXPECT_LE(page.extras.size(), limit);
      for (const auto& x : page.extras)
        res += (x.stream ? x.stream->text : "") + text_of(x.message);
      if (page.passed >= page.latest || page.passed == query.after)
        return res;
      query.after = page.passed;
    }
  }

  std::int64_t stored(const char* table) {
    node.state_checkpoint();
    return count(table);
  }

  message_seq owner = 0;
};

struct change_marks_test : testing::Test, marks_world {
  change_marks_test() {
    raise_level();
    fill(1, 3);
  }
};

} // namespace

TEST(change_marks_level_test, stores_and_reports_nothing_below_level_3) {
  marks_world x;
  x.node.run(x.node.make.level(second_feature_level));
  x.fill(1, 1);
  x.send_streamed("s");
  for (const auto& one : command::sequence{
         x.joining({"ann"}), x.edit(1, "new"), x.event("a", "private"),
         x.event(""), command::conversations_open{x.a, 0, 0, {"ann"}},
         command::conversations_drop{x.a, {"ann"}}})
    EXPECT_TRUE(x.reported_by(one).empty());
  x.raise_level();
  for (const auto* table : {"channel_change", "conversation_change",
                            "left_chat", "finished_stream", "stream_change"})
    EXPECT_EQ(x.stored(table), 0) << table;
  EXPECT_EQ(x.extras(), "1v1 ");
}

TEST_F(change_marks_test, names_each_kind_of_change_and_no_other) {
  using command::list;
  EXPECT_EQ(news_by(edit(1, "new")), "e");
  EXPECT_EQ(news_by(deletion({2})), "e");
  EXPECT_EQ(news_by(deletion({2})), "");
  EXPECT_EQ(news_by(joining({"ann", "ben"})), "u");
  EXPECT_EQ(news_by(joining({"ann"})), "");
  EXPECT_EQ(news_by(command::members_add{a, list::deny, false, {"ann"}}), "u");
  EXPECT_EQ(news_by(command::members_remove{a, list::subscriber, {"x"}}), "");
  EXPECT_EQ(news_by(command::members_remove{a, list::subscriber, {"ann"}}),
            "ur");
  EXPECT_EQ(news_by(joining({"cem"}, true)), "ur");
  EXPECT_EQ(news_by(command::members_clear{a}), "ur");
  EXPECT_EQ(news_by(command::channel_put{a, 0}), "");
  EXPECT_EQ(news_by(command::channel_disband{a}), "p");
  EXPECT_EQ(news_by(command::messages_hide{a, 0, {}}), "me");
}

TEST_F(change_marks_test, finds_a_new_message_without_a_row_for_it) {
  const auto before = now();
  send("a", 4);
  const auto after = now();
  send("b", 4);
  EXPECT_EQ(stored("channel_change"), 0);
  for (auto restarts = 0; restarts < 2; ++restarts) {
    EXPECT_EQ(news(before), "m");
    EXPECT_EQ(news(after), "");
    ASSERT_EQ(node.open(), "");
  }
}

TEST_F(change_marks_test, writes_one_row_for_a_channel_of_any_size) {
  std::vector<std::string> uids(200);
  for (std::size_t i = 0; i < uids.size(); ++i)
    uids[i] = std::to_string(i);
  run(joining(uids));
  EXPECT_EQ(reported_by(edit(1, "new")).size(), 1U);
  run(command::members_clear{a});
  EXPECT_EQ(stored("channel_change"), 1);
  EXPECT_EQ(count("conversation_change") + count("left_chat"), 0);
}

TEST_F(change_marks_test, reports_the_members_before_a_reset) {
  run(joining({"ann"}));
  const auto all = reported_by(joining({"ben"}, true));
  const chat_change removal{chat_change::kind::removal, a, "ann"};
  EXPECT_EQ(std::ranges::count(all, removal), 1);
}

TEST_F(change_marks_test, reports_how_far_a_user_has_read) {
  run(command::conversations_open{a, 0, 0, {"ann"}});
  command::conversation_put x;
  x.uid = "ann";
  x.channel = a;
  x.how = command::conversation_put::mode::raise;
  x.read_to = 1;
  EXPECT_EQ(reported_by(x).at(0).read_to, 1U);
  x.deleted_at = 2;
  EXPECT_EQ(reported_by(x).at(0).read_to, 2U);
}

TEST_F(change_marks_test, remembers_a_limited_number_of_left_chats) {
  const auto before = now();
  join_and_leave(a);
  const auto after_first = now();
  EXPECT_EQ(left(before).channels, std::vector{a});
  EXPECT_TRUE(left(after_first).channels.empty());
  EXPECT_TRUE(left(before, "ben").channels.empty());
  change_marks later{node.replica(), now() + 1};
  for (std::uint64_t i = 1; i < keyed::left_chat_row::kept_max; ++i)
    ASSERT_TRUE(later.left({"ann", {2, "b"}}));
  EXPECT_EQ(left(before).channels.size(), 2U);
  join_and_leave({2, "b"});
  EXPECT_FALSE(left(before).complete);
  EXPECT_EQ(left(after_first).channels.size(), 1U);
  EXPECT_EQ(stored("left_chat"), 1'000);
  run(command::conversations_open{{2, "b"}, 0, 0, {"ann"}});
  EXPECT_TRUE(left(after_first).channels.empty());
}

TEST_F(change_marks_test, keeps_no_name_of_an_erased_chat) {
  const channel_key chat{1, "ann@eve"};
  run(command::conversations_open{chat, 0, 0, {"ann"}});
  const auto before = now();
  run(command::conversation_drop{"ann", chat});
  EXPECT_EQ(stored("conversation_change") + count("left_chat"), 0);
  EXPECT_FALSE(left(before).complete);
  EXPECT_TRUE(left(now()).complete);
  EXPECT_TRUE(left(before, "ben").complete);
}

TEST_F(change_marks_test, pages_streams_and_revisions_in_one_order) {
  send_streamed("s");
  EXPECT_EQ(news_by(event("he")), "");
  run(event("llo"));
  run(edit(2, "new"));
  EXPECT_EQ(extras(), "2v1 ");
  EXPECT_EQ(news_by(event("")), "e");
  EXPECT_EQ(news_by(event("", "", finish_stream)), "");
  run(deletion({1, 3}));
  send_streamed("t");
  run(event("open"));
  run(event("", "", finish_stream));
  run(edit(2, "newer"));
  for (const auto limit : {1U, 2U, 3U, 99U})
    EXPECT_EQ(extras(limit), "hello4 1v1x 3v1x open5 2v2 ") << limit;
  run(event(" end"));
  run(event(""));
  run(deletion({4}));
  EXPECT_EQ(extras(), "1v1x 3v1x 2v2 open end5 4v1x ");
  EXPECT_EQ(stored("finished_stream"), 1);
  hide("a");
  EXPECT_EQ(extras(), "");
  EXPECT_EQ(stored("finished_stream") + count("stream_change"), 0);
}

TEST_F(change_marks_test, shows_no_private_part_of_a_stream) {
  send_streamed("private end");
  run(event("secret"));
  EXPECT_EQ(news_by(event("", "restricted")), "");
  send_streamed("private delta");
  run(event("secret", "private"));
  run(event("public"));
  EXPECT_EQ(news_by(event("")), "");
  send_streamed("private key");
  run(event("secret", "private", "a"));
  run(event("public", "", "b"));
  run(event("", "", finish_stream));
  EXPECT_EQ(extras(), "public6 ");
}

TEST_F(change_marks_test, keeps_two_senders_with_one_number_apart) {
  send_streamed("n");
  send_streamed("n", "eve");
  for (const auto* text : {"answer", ""}) {
    auto of_bot = event(text);
    of_bot.from_uid = "bot";
    run(of_bot);
  }
  EXPECT_EQ(extras(), "answer4 ");
  run(event("other"));
  run(event(""));
  EXPECT_EQ(extras(), "answer4 other5 ");
  run(deletion({5}));
  EXPECT_EQ(extras(), "answer4 5v1x ");
  hide("a", 4);
  run(command::messages_remove{1, 4, {}});
  EXPECT_EQ(stored("finished_stream") + count("stream_change"), 0);
}

} // namespace jindou::storage
