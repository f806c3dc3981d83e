#include "actors/pools/pusher/round_writer.hpp"
#include "messages/catalog/command.hpp"
#include "tests/support/recording_session.hpp"

#include <gtest/gtest.h>

#include <map>

namespace jindou::actors {
namespace {

class round_writer_test : public testing::Test {
protected:
  using texts = std::vector<std::string>;

  /// Adds a watcher, whose session has the next id from 1.
  watcher& watch(std::string uid, session_identity who = {}) {
    const auto& x = sessions.emplace_back(test::logged_in_session(
      all.size() + 1, std::move(uid), io, std::move(who)));
    return all.emplace_back(watcher{x, x->identity()});
  }

  push_content& add_push() {
    auto x = std::make_shared<push_content>();
    x->channel = {channel_type::group, "g"};
    x->channel_id = "g";
    round.contents.push_back(x);
    return *x;
  }

  /// The message id is the position in the round, from 1.
  void add_message(std::string_view text, connection_id origin = 0) {
    command::append_message x;
    x.message_id = round.contents.size() + 1;
    x.from_uid = "sender";
    x.payload = text;
    byte_vector record;
    ASSERT_EQ(command::encode(x, record), errc::none);
    const shared_bytes bytes{std::move(record)};
    add_push().items.push_back(
      {{bytes, *command::decode_append(bytes.span()), 1, 0}, origin});
  }

  void add_event(std::string type, bool needs_opt_in = false) {
    add_push().event = std::make_shared<pushed_event>(
      pushed_event{{}, std::move(type), 0, "{}", needs_opt_in});
  }

  /// Writes the round, and calls `between` after each slice.
  void write(const std::function<void()>& between = [] {}) {
    round.watchers = std::make_shared<std::vector<watcher>>(all);
    round_writer aut{round, 0};
    for (; !aut.is_done(); between()) {
      aut.revise(revisions, 0);
      aut.write_slice(with, [this](const watcher& x, const watched_frames& y) {
        EXPECT_TRUE(blocks.emplace(x.to->id(), y).second) << "one block each";
        x.to->offer(y);
      });
    }
  }

  /// Returns the payloads and the types of the events that a session has got.
  texts got(connection_id id) const {
    const auto& x = *sessions.at(id - 1);
    texts res;
    for (const auto& f : x.frames(x.identity()->version))
      if (const auto* recv = std::get_if<wire::recv_frame>(&f))
        res.emplace_back(recv->payload);
      else
        res.emplace_back(std::get<wire::event_frame>(f).type);
    return res;
  }

  test::counting_io io;
  std::vector<std::shared_ptr<test::recording_session>> sessions;
  std::vector<watcher> all;
  watcher_round round;
  recent_revisions revisions;
  recv_writer with;
  std::map<connection_id, watched_frames> blocks;
};

TEST_F(round_writer_test, encodes_once_for_all_slices) {
  while (all.size() < 600)
    watch("viewer");
  add_message("a");
  add_event("delta");
  add_message("b");
  write();
  EXPECT_EQ(got(600), (texts{"a", "delta", "b"}));
  ASSERT_EQ(blocks.size(), 600U);
  for (const auto& [id, x] : blocks)
    ASSERT_EQ(x.frames.data(), blocks[1].frames.data()) << id;
  EXPECT_EQ(blocks[1].messages, 2U);
  EXPECT_EQ(blocks[1].events, 1U);
}

TEST_F(round_writer_test, shares_no_block_with_the_end_of_a_watching) {
  auto& barred = watch("barred");
  barred.until = 2;
  barred.is_ended = true;
  watch("viewer");
  add_message("a");
  add_event("watch_ended");
  std::const_pointer_cast<push_content>(round.contents[1])->ends_watching
    = true;
  write();
  EXPECT_EQ(got(1), (texts{"a", "watch_ended"}));
  EXPECT_EQ(got(2), texts{"a"});
}

TEST_F(round_writer_test, gives_each_watcher_only_what_it_may_get) {
  round.first = 10;
  watch("sender");
  watch("late").from = 11;
  watch("removed").until = 11;
  watch("opted in");
  sessions.back()->opted_in = true;
  watch("viewer");
  watch("gone").until = 10;
  add_message("a", 1);
  add_message("b");
  add_event("edit", true);
  add_event("count");
  write();
  EXPECT_EQ(got(1), (texts{"b", "count"}));
  EXPECT_EQ(got(2), (texts{"b", "count"}));
  EXPECT_EQ(got(3), texts{"a"});
  EXPECT_EQ(got(4), (texts{"a", "b", "edit", "count"}));
  EXPECT_EQ(got(5), (texts{"a", "b", "count"}));
  EXPECT_FALSE(blocks.contains(6));
}

TEST_F(round_writer_test, encrypts_for_each_watcher_with_its_keys) {
  session_identity who;
  who.encrypted = true;
  for (char key = 'a'; key < 'z'; ++key) {
    who.keys.key.fill(key);
    watch("viewer", who);
  }
  add_message("first");
  add_message("second");
  write();
  for (const auto& x : all) {
    wire::cipher cipher;
    cipher.use(x.who->keys);
    byte_vector sealed;
    cipher.encrypt(as_bytes("second"), sealed);
    EXPECT_EQ(got(x.to->id()).at(1), as_text(sealed));
  }
}

TEST_F(round_writer_test, leaves_out_a_message_from_its_recall_on) {
  while (all.size() < 300)
    watch("viewer");
  add_message("rude");
  add_message("kind");
  write([this] { revisions.note(1, {}, 0); });
  EXPECT_EQ(got(1), (texts{"rude", "kind"}));
  EXPECT_EQ(got(300), texts{"kind"});
}

TEST_F(round_writer_test, announces_a_skip_to_those_who_can_read_events) {
  watch("viewer");
  session_identity mobile;
  mobile.without_streams = true;
  watch("phone", mobile);
  round.follows_skip = true;
  add_message("a");
  write();
  EXPECT_EQ(got(1), (texts{"messages_skipped", "a"}));
  EXPECT_EQ(sessions[0]->all<wire::event_frame>().at(0).data,
            R"({"channel_id":"g","channel_type":2})");
  EXPECT_TRUE(as_text(blocks[1].frames.span())
                .starts_with(as_text(blocks[1].skip_notice.span())));
  EXPECT_EQ(got(2), texts{"a"});
}

} // namespace
} // namespace jindou::actors
