#include "storage/chat/history/message_lookup.hpp"
#include "tests/support/twin_driver.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

class message_lookup_test : public testing::Test {
protected:
  /// Returns the record of a message. If `seq` is not 0, it is an imported
  /// message with that sequence number.
  byte_vector message(message_id id, std::uint32_t seq = 0) {
    auto client_msg_no = std::to_string(id);
    command::append_message x;
    x.message_id = id;
    x.channel_type = key.type;
    x.channel_id = key.id;
    x.client_msg_no = client_msg_no;
    x.imported_seq = seq;
    if (seq != 0)
      x.flags = command::append_flags::imported;
    return twin.make(x);
  }

  std::vector<seq_span> spans_of(std::vector<message_id> ids) {
    return *view_of(fetch_id_spans{key, std::move(ids), {}}, twin.replica());
  }

  const channel_key key{channel_type::group, "g"};
  test::twin_driver twin;
};

TEST_F(message_lookup_test, stores_imported_messages_only_at_their_seqs) {
  twin.run(std::vector{message(50, 1), message(60, 3), message(50, 1),
                       message(70, 1), message(40, 2), message(80),
                       message(90, 3), message(91, 4)});
  const std::vector<seq_span> expected{{1, 1}, {2, 2}, {3, 3}, {3, 3}, {3, 3}};
  EXPECT_EQ(spans_of({50, 40, 60, 70, 91}), expected);
  twin.cut();
  twin.open();
  EXPECT_EQ(spans_of({50, 40, 60, 70, 91}), expected);
}

TEST_F(message_lookup_test, looks_through_a_long_channel_in_steps) {
  std::vector<byte_vector> all;
  all.reserve(16'400);
  for (message_id id = 1; id <= 16'400; ++id)
    all.push_back(message(id));
  twin.run(std::move(all));
  fetch_candidates question{key, {"3"}, 99'999, {}};
  auto first = *view_of(question, twin.replica());
  EXPECT_TRUE(first.seqs.empty());
  EXPECT_EQ(first.rest, 64U);
  question.up_to = first.rest;
  auto second = *view_of(question, twin.replica());
  EXPECT_EQ(second.seqs, std::vector<message_seq>{3});
  EXPECT_EQ(second.rest, 0U);
}

} // namespace

} // namespace jindou::storage
