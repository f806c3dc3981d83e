#include "actors/pools/channel/delivery/event_push.hpp"
#include "actors/pools/pusher/event_forms.hpp"
#include "messages/catalog/command.hpp"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

namespace jindou::actors {

namespace {

struct event_forms_test : testing::Test {
  event_forms_test() {
    x.channel = {channel_type::person, "ann@b\"t"};
    x.client_msg_no = "n";
    x.effect = event_effect::append;
    x.event.key = main_stream;
    x.event.event_id = "e";
    x.event.event_type = "stream.delta";
    x.event.text.resize(1);
    x.sent_id = "ann";
    x.from_uid = "b\"t";
    x.message_id = 77;
    x.payload = "{}";
    x.owner_seq = 5;
  }

  /// Returns the frame's timestamp and its data.
  std::string frame_for(std::string_view receiver, bool v3_forms) const {
    byte_vector record;
    EXPECT_EQ(command::encode(x, record), errc::none);
    const auto content
      = event_push(record, {.time = 9, .text_offset = 3}, dialect::jindou);
    std::string buffer;
    const auto res = stream_event_for(*content, receiver, v3_forms, buffer);
    return std::to_string(res.timestamp).append(res.data);
  }

  command::event_put x;
};

} // namespace

TEST_F(event_forms_test, names_the_receiver_and_has_a_number_by_default) {
  EXPECT_EQ(frame_for("ann", false),
            R"(0{"client_msg_no":"n","channel_id":"ann","channel_type":1,)"
            R"("from_uid":"b\"t","message_id":77,"message_idstr":"77",)"
            R"("event_key":"main","msg_event_seq":0,"stream_status":"",)"
            R"("offset":3,"message_seq":"5","event_id":"e",)"
            R"("event_type":"stream.delta","timestamp":9,"text_offset":3,)"
            R"("payload":{}})");
}

TEST_F(event_forms_test, names_the_peer_of_each_reader_for_v3) {
  const auto begin_with = [](std::string_view peer) {
    return R"(9{"client_msg_no":"n","channel_id":")" + std::string{peer}
           + R"(","channel_type":1,"from_uid":"b\"t","message_id":"77",)";
  };
  EXPECT_TRUE(frame_for("ann", true).starts_with(begin_with("b\\\"t")));
  EXPECT_TRUE(frame_for("b\"t", true).starts_with(begin_with("ann")));
}

TEST_F(event_forms_test, is_the_same_for_all_members_of_a_group) {
  x.channel.type = channel_type::group;
  EXPECT_EQ(frame_for("ann", true), frame_for("b\"t", true));
}

TEST_F(event_forms_test, has_no_text_offset_for_other_content) {
  x.effect = event_effect::replace;
  EXPECT_FALSE(frame_for("ann", true).contains("text_offset"));
}

} // namespace jindou::actors
