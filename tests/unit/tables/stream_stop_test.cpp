#include "messages/basics/little_endian.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/streams/stream_holders.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <string>

// Tests both orders of a user's stop and the events of the back end.

namespace jindou::test {

namespace {

struct stream_stop_test : testing::Test, revision_world {
  void begin_at(std::uint32_t level) {
    begin_at_level(level);
    command::append_message x;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.client_msg_no = "n";
    x.setting = wire::setting::stream;
    run(x);
    put(stream_status::none, "one");
  }

  /// An event without a status is a delta, and one without a text is a stop.
  command::applied put(stream_status status, std::string_view text,
                       std::string_view key = main_stream) {
    command::event_put x;
    x.channel = a;
    x.client_msg_no = "n";
    x.owner_seq = 1;
    x.effect = has_ended(status) ? event_effect::record : event_effect::append;
    x.event.key = key;
    x.event.status = status;
    x.event.event_id = text.empty() ? stream_state::stop_event_id : text;
    append_text(x.event.text, text);
    return run(x);
  }

  command::applied stop() {
    return put(stream_status::cancelled, "");
  }

  std::string stored() {
    const auto all
      = *storage::streams_of_message(node.replica().rows(), 1, 1, "n");
    return std::string{as_text(all.back().text)} + ' '
           + std::string{name_of(all.back().status)};
  }

  /// A duplicate is not pushed.
  static void expect_lost(const command::applied& x, stream_status winner) {
    EXPECT_EQ(x.error, errc::none);
    EXPECT_TRUE(x.duplicate);
    EXPECT_EQ(x.stream, winner);
  }
};

} // namespace

TEST_F(stream_stop_test, ignores_each_event_after_a_stop) {
  begin_at(seventh_feature_level);
  EXPECT_FALSE(stop().duplicate);
  expect_lost(stop(), stream_status::cancelled);
  expect_lost(put(stream_status::none, "two"), stream_status::cancelled);
  expect_lost(put(stream_status::closed, "all"), stream_status::cancelled);
  expect_lost(put(stream_status::none, "x", "tool"), stream_status::cancelled);
  EXPECT_EQ(stored(), "one cancelled");
}

TEST_F(stream_stop_test, ignores_a_stop_after_the_end_of_the_stream) {
  begin_at(seventh_feature_level);
  put(stream_status::error, "all");
  expect_lost(stop(), stream_status::error);
  EXPECT_EQ(stored(), "all error");
}

TEST_F(stream_stop_test, ignores_a_stop_after_the_end_of_the_message) {
  begin_at(seventh_feature_level);
  put(stream_status::closed, "end", finish_stream);
  expect_lost(stop(), stream_status::closed);
  EXPECT_EQ(stored(), "one open");
}

TEST_F(stream_stop_test, knows_no_stop_below_level_7) {
  begin_at(sixth_feature_level);
  stop();
  EXPECT_FALSE(put(stream_status::none, "two").duplicate);
}

} // namespace jindou::test
