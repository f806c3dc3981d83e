#include "messages/basics/little_endian.hpp"
#include "messages/raft/feature_level.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/history/message_lifetimes.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "storage/chat/streams/stream_origins.hpp"
#include "tests/unit/storage/member_store.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

class stream_events_test : public testing::Test {
protected:
  stream_events_test() {
    EXPECT_EQ(node.open(), "");
  }

  command::applied run(const command::any& x) {
    return node.run(node.make(x));
  }

  void raise_level() {
    auto rec = level_record(newest_feature_level);
    node.run(
      node.make.other(record::kind::feature_level, record::body_of(rec)));
  }

  void send(std::uint16_t flags, std::uint32_t expire = 0) {
    command::append_message x;
    x.message_id = 9;
    x.channel_type = key.type;
    x.channel_id = key.id;
    x.from_uid = "bot";
    x.client_msg_no = "n";
    x.setting = wire::setting::stream;
    x.flags = flags;
    x.expire = expire;
    run(x);
  }

  command::event_put delta(std::string_view text,
                           std::optional<std::uint32_t> offset) const {
    command::event_put x{key, "n", event_effect::append, {}, {}, {}, 0, {}};
    x.event.key = main_stream;
    append_text(x.event.text, text);
    x.offset = offset;
    return x;
  }

  std::string stored_text() {
    auto all = *streams_of(node.replica().rows(), 1, "n");
    return all.empty() ? "" : std::string{as_text(all.front().text)};
  }

  stream_owner owner(const char* number,
                     message_lifetimes* lifetimes = nullptr) {
    return *view_of(fetch_stream_owner{key, number, 99, {}}, node.replica(),
                    lifetimes);
  }

  static constexpr auto from_http = command::append_flags::no_duplicate_check;
  const channel_key key{channel_type::group, "g"};
  test::member_store node;
};

TEST_F(stream_events_test, does_not_append_a_retried_delta_twice) {
  EXPECT_FALSE(run(delta("ha", 0)).duplicate);
  EXPECT_TRUE(run(delta("ha", 0)).duplicate);
  EXPECT_EQ(run(delta("ha", 2)).text_offset, 2U);
  EXPECT_EQ(run(delta("ha", {})).text_offset, 4U);
  EXPECT_EQ(run(delta("ha", {})).text_offset, 6U);
  EXPECT_TRUE(run(delta("ha", 2)).duplicate);
  EXPECT_EQ(stored_text(), "hahahaha");
}

TEST_F(stream_events_test, rejects_a_gap_and_other_text_at_an_offset) {
  run(delta("abc", 0));
  for (const auto& x : {delta("d", 4), delta("x", 1), delta("cd", 2)})
    EXPECT_EQ(run(x).error, errc::invalid_argument);
  EXPECT_EQ(stored_text(), "abc");
}

TEST_F(stream_events_test, accepts_only_a_retry_after_the_end) {
  run(delta("abc", 0));
  auto close = delta("", {});
  close.effect = event_effect::record;
  close.event.event_id = "end";
  close.event.status = stream_status::closed;
  run(close);
  EXPECT_TRUE(run(delta("abc", 0)).duplicate);
  EXPECT_EQ(run(delta("d", 3)).error, errc::not_allowed);
}

TEST_F(stream_events_test, does_not_store_a_delta_that_a_purge_overtook) {
  send(from_http);
  auto late = delta("secret", {});
  late.owner_seq = static_cast<std::uint32_t>(owner("n").seq);
  EXPECT_EQ(run(late).error, errc::none);
  EXPECT_FALSE(owner("other").may_be_removed);
  run(command::messages_hide{key, 0, {}});
  EXPECT_EQ(run(late).error, errc::not_found);
  EXPECT_EQ(stored_text(), "");
  EXPECT_EQ(owner("n").seq, 0U);
  EXPECT_TRUE(owner("n").may_be_removed);
  send(from_http);
  EXPECT_EQ(owner("n").seq, 2U);
}

TEST_F(stream_events_test, finds_no_owner_whose_lifetime_has_ended) {
  send(from_http, 2);
  message_lifetimes lifetimes;
  lifetimes.begin_step(node.make.head().log_time + 1'999, true);
  EXPECT_EQ(owner("n", &lifetimes).seq, 1U);
  lifetimes.begin_step(node.make.head().log_time + 2'000, true);
  EXPECT_EQ(owner("n", &lifetimes).seq, 0U);
  EXPECT_TRUE(owner("n", &lifetimes).may_be_removed);
  EXPECT_FALSE(owner("other", &lifetimes).may_be_removed);
}

TEST_F(stream_events_test, keeps_origins_from_level_2) {
  send(from_http);
  raise_level();
  send(0);
  EXPECT_FALSE(stream_origin_of(node.replica(), "n")->has_value());
  send(from_http);
  node.state_checkpoint();
  ASSERT_EQ(node.open(), "");
  auto origin
    = stream_origin_of(node.replica(), "n")->value_or(stream_origin{});
  EXPECT_EQ(origin.channel, key);
  EXPECT_EQ(origin.from_uid, "bot");
  EXPECT_EQ(origin.id, 9U);
}

// Release 0.6.0 applies the same entries, and does not know the flag.
TEST_F(stream_events_test, keeps_the_origin_of_once_only_from_level_6) {
  node.run(node.make.level(fifth_feature_level));
  send(command::append_flags::once);
  EXPECT_FALSE(stream_origin_of(node.replica(), "n")->has_value());
  raise_level();
  node.make.head().log_time += 4ULL * 24 * 3'600'000; // It is no duplicate.
  send(command::append_flags::once);
  EXPECT_TRUE(stream_origin_of(node.replica(), "n")->has_value());
}

} // namespace

} // namespace jindou::storage
