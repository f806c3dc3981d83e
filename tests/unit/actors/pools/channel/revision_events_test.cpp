#include "actors/pools/channel/change_router.hpp"
#include "tests/unit/actors/pools/channel/channel_fixture.hpp"

#include <gtest/gtest.h>

namespace jindou::actors {
namespace {

class revision_events_test : public test::channel_fixture {
protected:
  revision_events_test() {
    router.open(channels, sessions, slots, stats);
    group(g, {"a", "b"});
    auto online = std::make_shared<test::recording_session>(1, io);
    session_identity who;
    who.uid = "a";
    online->establish(who);
    sessions->add(online);
  }

  void apply(const channel_key& to, const command::any& x,
             command::applied done) {
    byte_vector bytes;
    EXPECT_EQ(command::encode(x, bytes), errc::none);
    channel_news news;
    news.channel = to;
    news.entries = {{shared_bytes{std::move(bytes)}}};
    news.results = {done};
    news.pushed = true;
    news.credit = credit;
    router.on_channel_change(std::move(news), [this](const channel_key& key) {
      return std::make_shared<const channel_view>(script->channels[key]);
    });
  }

  /// Names the messages 11, 12 and 13, and deletes the first and the last.
  void apply_deletions() {
    command::messages_delete x{g, {}};
    for (message_seq seq = 1; seq <= 3; ++seq)
      x.messages.push_back({seq, 10 + seq, 0, 0, {}, {}});
    apply(g, x, {.chan_no = 1, .changed = 0b101});
  }

  std::shared_ptr<session_table> sessions = std::make_shared<session_table>();
  std::shared_ptr<const void> credit = std::make_shared<int>();
  change_router router;
};

TEST_F(revision_events_test, names_a_chat_after_the_peer_of_each_receiver) {
  command::message_edit edit;
  ASSERT_EQ(command::encode(command::append_message{}, edit.message),
            errc::none);
  apply({channel_type::person, "a@b"}, edit,
        {.chan_no = 1, .message_id = 7001, .seq = 3, .changed = 1});
  settle();
  ASSERT_EQ(pushes.size(), 2U);
  EXPECT_EQ(*pushes[1].receivers, std::vector<std::string>{"b"});
  EXPECT_EQ(pushes[1].content->event->type, "message_updated");
  EXPECT_EQ(pushes[1].content->event->json,
            R"({"channel_id":"a","channel_type":1,"message_id":"7001",)"
            R"("message_seq":"3","version":"1"})");
  EXPECT_TRUE(
    pushes[0].content->event->json.starts_with(R"({"channel_id":"b")"));
}

TEST_F(revision_events_test, pushes_deletions_together_and_after_the_message) {
  command::append_message first;
  first.message_id = 11;
  apply(g, first, {.chan_no = 1, .seq = 1});
  apply_deletions();
  settle();
  ASSERT_EQ(pushes.size(), 2U);
  EXPECT_EQ(pushes[0].content->items.size(), 1U);
  EXPECT_EQ(pushes[0].lane, pushes[1].lane);
  EXPECT_EQ(pushes[1].content->event->json,
            R"({"channel_id":"g","channel_type":2,"message_id":"11",)"
            R"("message_seq":"1"})"
            "\n"
            R"({"channel_id":"g","channel_type":2,"message_id":"13",)"
            R"("message_seq":"3"})");
  EXPECT_TRUE(router.revisions()->current(pushes[0].content, 0)->items.empty());
}

TEST_F(revision_events_test, limits_the_applier_and_not_the_pusher_queue) {
  hold_pushes = true;
  apply_deletions();
  settle();
  auto queue = std::make_shared<lease>();
  held_pushes.at(0)->enter(queue, 1, 1);
  EXPECT_EQ(queue->depth(), 0);
  EXPECT_GT(credit.use_count(), 1);
  held_pushes.clear();
  pushes.clear();
  EXPECT_EQ(credit.use_count(), 1);
}

} // namespace
} // namespace jindou::actors
