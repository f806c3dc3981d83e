#include "messages/basics/little_endian.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <string>
#include <vector>

// Tests whose streams an event changes, and when they are deleted.

namespace jindou::storage {

namespace {

struct stream_holders_test : testing::Test, test::revision_world {
  void reach(feature_level x) {
    node.run(node.make.level(x));
  }

  /// Sends a streamed message as a client does.
  void begin(const std::string& from, std::uint16_t flags = 0) {
    command::append_message x;
    x.message_id = node.make.head().index;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.from_uid = from;
    x.client_msg_no = number;
    x.setting = wire::setting::stream;
    x.flags = flags;
    newest = static_cast<std::uint32_t>(run(x).seq);
  }

  command::event_put delta(const char* from, std::string_view text) const {
    command::event_put x{a, number, event_effect::append, {}, {}, {}, 0, {}};
    x.from_uid = from;
    x.owner_seq = newest;
    x.event.key = main_stream;
    append_text(x.event.text, text);
    return x;
  }

  std::vector<stream_state> streams(message_seq seq) {
    return *streams_of_message(node.replica().rows(), 1, seq, number);
  }

  std::string text(message_seq seq) {
    const auto all = streams(seq);
    return all.empty() ? "" : std::string{as_text(all.front().text)};
  }

  /// Returns the searchable text of a stream whose first delta is private.
  std::string searchable_after_private_delta() {
    begin("bot");
    auto x = delta("bot", "secret");
    x.event.visibility = "private";
    run(x);
    x = delta("bot", "");
    x.effect = event_effect::record;
    x.event.event_id = "end";
    x.event.visibility = "public";
    x.event.status = stream_status::closed;
    run(x);
    EXPECT_EQ(streams(1).at(0).last_visibility(), "public");
    return search::stream_text(streams(1));
  }

  std::int64_t rows_left() {
    node.state_checkpoint();
    return count("msg_event")
           + count("control WHERE name GLOB 'holder*' OR name GLOB 'released*' "
                   "OR name GLOB 'origin*'");
  }

  static constexpr auto from_http = command::append_flags::no_duplicate_check;
  std::string number = "n";
  std::uint32_t newest = 0;
};

} // namespace

TEST_F(stream_holders_test, a_recall_does_not_wipe_the_text_of_another_sender) {
  raise_level();
  begin("bot", from_http);
  run(delta("bot", "answer"));
  begin("eve");
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  EXPECT_EQ(text(2), "");
  run(deletion({2}));
  EXPECT_EQ(text(1), "answer");
  run(deletion({1}));
  EXPECT_EQ(rows_left(), 0);
}

TEST_F(stream_holders_test, shares_streams_by_number_below_level_3) {
  reach(2);
  begin("bot");
  run(delta("bot", "answer"));
  begin("eve");
  EXPECT_EQ(text(2), "answer");
  EXPECT_EQ(rows_left(), 1);
  run(deletion({2}));
  EXPECT_EQ(text(1), "");
}

TEST_F(stream_holders_test, continues_a_stream_from_before_level_3) {
  reach(2);
  begin("bot", from_http);
  run(delta("bot", "old"));
  reach(3);
  begin("eve");
  run(delta("bot", " and new"));
  EXPECT_EQ(text(2), "");
  run(deletion({2}));
  EXPECT_EQ(text(1), "old and new");
}

TEST_F(stream_holders_test, deletes_streams_with_the_last_of_their_messages) {
  raise_level();
  begin("bot", from_http);
  begin("bot", from_http);
  run(delta("bot", "answer"));
  run(deletion({1}));
  EXPECT_EQ(text(2), "answer");
  hide("a", 2);
  remove();
  EXPECT_EQ(rows_left(), 0);
}

TEST_F(stream_holders_test, accepts_an_event_whose_sender_has_no_message) {
  raise_level();
  begin("helper");
  run(deletion({1}));
  begin("bot", from_http);
  begin("eve");
  run(deletion({3}));
  newest = 2;
  EXPECT_EQ(run(delta("helper", "answer")).error, errc::none);
  EXPECT_EQ(text(2), "answer");
}

TEST_F(stream_holders_test, gives_no_late_event_to_another_sender) {
  raise_level();
  begin("bot", from_http);
  begin("eve");
  run(deletion({1}));
  EXPECT_EQ(run(delta("bot", "late")).error, errc::not_found);
  EXPECT_EQ(text(2), "");
}

TEST_F(stream_holders_test, stores_any_bytes_that_a_client_sends_as_a_number) {
  raise_level();
  begin("bot");
  run(delta("bot", "answer"));
  for (const auto& other :
       {std::string{"\xff"} + "1:nbot", std::string{"n\0x", 3}}) {
    number = other;
    begin("eve");
    node.state_checkpoint();
    ASSERT_EQ(node.open(), "");
    EXPECT_EQ(text(newest), "");
    run(deletion({newest}));
  }
  number = "n";
  EXPECT_EQ(text(1), "answer");
  run(deletion({1}));
  EXPECT_EQ(rows_left(), 0);
}

TEST_F(stream_holders_test, a_public_end_makes_no_private_text_searchable) {
  raise_level();
  EXPECT_EQ(searchable_after_private_delta(), "");
}

TEST_F(stream_holders_test, stores_only_the_last_visibility_below_level_3) {
  reach(2);
  EXPECT_EQ(searchable_after_private_delta(), "secret");
}

} // namespace jindou::storage
