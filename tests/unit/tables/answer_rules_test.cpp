#include "messages/basics/little_endian.hpp"
#include "messages/chat/streams/stream_result.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "storage/chat/streams/answers.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <string>
#include <string_view>
#include <vector>

// Tests the end, the order and the timeout of the streams of a message.

namespace jindou::test {

namespace {

struct answer_rules_test : testing::Test, revision_world {
  static constexpr std::uint64_t timeout_ms = 20'000;

  void begin_at(std::uint32_t level,
                std::uint16_t flags = command::detail_flags::one_end) {
    begin_at_level(level);
    command::append_message x;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.client_msg_no = "n";
    x.setting = wire::setting::stream;
    x.put_details({flags});
    run(x);
  }

  void pass(std::uint64_t ms) {
    node.make.head().log_time += ms;
  }

  command::event_put event(std::string_view key, stream_status status,
                           std::string_view id = "id") const {
    command::event_put x;
    x.channel = a;
    x.client_msg_no = "n";
    x.owner_seq = 1;
    x.timeout_ms = timeout_ms;
    x.event.key = key;
    x.event.status = status;
    x.event.event_id = id;
    return x;
  }

  command::applied write(std::string_view key, std::string_view text) {
    auto x = event(key, stream_status::none);
    x.effect = event_effect::append;
    append_text(x.event.text, text);
    return run(x);
  }

  void close(std::string_view key) {
    run(event(key, stream_status::closed));
  }

  command::event_put stop() const {
    return event(main_stream, stream_status::cancelled,
                 stream_state::stop_event_id);
  }

  command::event_put timeout() {
    auto x = event(main_stream, stream_status::error,
                   stream_state::timeout_event_id);
    x.silent_since = listed(false).at(0).row.position;
    return x;
  }

  std::vector<listed_answer> listed(bool are_ended) {
    return storage::view_of(fetch_answers{1, are_ended}, node.replica())
      ->answers;
  }

  std::vector<stream_state> streams() {
    const fetch_streams query{a, {"n"}, {}, {1}};
    return storage::view_of(query, node.replica())->front();
  }

  std::string states() {
    std::string res;
    for (const auto& x : streams())
      if (x.key != finish_stream)
        res += x.key + ' ' + std::string{name_of(x.status)} + ' '
               + std::to_string(x.text_offset) + ';';
    return res;
  }

  /// Returns the text that the catch-up has for the message, or "-".
  std::string result_text() {
    const auto all = streams();
    const auto* x = result_among(all);
    EXPECT_EQ(*node.replica().rows().has<keyed::finished_stream_row>(a),
              x != nullptr);
    return x != nullptr ? std::string{as_text(x->text)} : "-";
  }
};

} // namespace

TEST_F(answer_rules_test, does_not_end_with_another_stream_than_main) {
  begin_at(eleventh_feature_level);
  write("tool", "json");
  close("tool");
  EXPECT_EQ(result_text(), "-");
  EXPECT_TRUE(listed(true).empty());
  write(main_stream, "one");
  write("late", "json");
  close(main_stream);
  EXPECT_EQ(result_text(), "one");
  EXPECT_EQ(states(), "tool closed 0;main closed 0;late open 3;");
  EXPECT_TRUE(listed(false).empty());
  const auto position = listed(true).at(0).row.position;
  close(finish_stream);
  EXPECT_EQ(states(), "tool closed 0;main closed 0;late closed 3;");
  EXPECT_EQ(listed(true).at(0).row.position, position);
}

TEST_F(answer_rules_test, takes_no_step_for_the_text_of_a_finished_message) {
  begin_at(eleventh_feature_level);
  write("step:a", "json");
  write("text", "one");
  close("text");
  close(finish_stream);
  EXPECT_EQ(result_text(), "one");
}

TEST_F(answer_rules_test, stops_a_message_that_has_no_room_for_a_stream) {
  begin_at(eleventh_feature_level);
  for (std::size_t i = 0; i < streams_per_message_max; ++i)
    write(std::to_string(i), "json");
  EXPECT_EQ(write(main_stream, "one").error, errc::too_large);
  EXPECT_EQ(run(stop()).error, errc::none);
  EXPECT_EQ(states().find("open"), std::string::npos);
  EXPECT_EQ(result_text(), "");
}

TEST_F(answer_rules_test, keeps_the_old_rules_without_the_flag) {
  begin_at(eleventh_feature_level, 0);
  write("z", "two");
  write("a", "one");
  close("a");
  close(finish_stream);
  EXPECT_EQ(result_text(), "one");
  EXPECT_EQ(states(), "a closed 0;z open 0;");
  EXPECT_EQ(listed(true).size(), 1U);
}

TEST_F(answer_rules_test, leaves_a_message_of_level_10_as_it_is) {
  begin_at(tenth_feature_level);
  write("z", "two");
  raise_level();
  write("a", "one");
  EXPECT_TRUE(listed(false).empty());
  run(stop());
  EXPECT_EQ(states(), "a open 0;main cancelled 0;z open 0;");
  EXPECT_TRUE(listed(true).empty());
}

TEST_F(answer_rules_test, fails_all_open_streams_and_ignores_later_events) {
  begin_at(eleventh_feature_level);
  write(main_stream, "one");
  write("step:a", "json");
  EXPECT_FALSE(run(timeout()).duplicate);
  for (const auto& x : {write(main_stream, "two"), write("new", "two"),
                        run(event(finish_stream, stream_status::closed))}) {
    EXPECT_TRUE(x.duplicate);
    EXPECT_EQ(x.stream, stream_status::error);
  }
  EXPECT_EQ(states(), "main error 0;step:a error 3;");
  EXPECT_EQ(result_text(), "one");
}

TEST_F(answer_rules_test, ignores_a_timeout_after_an_event_or_the_end) {
  begin_at(eleventh_feature_level);
  const auto first = timeout();
  pass(timeout_ms);
  write(main_stream, "");
  EXPECT_TRUE(run(first).duplicate);
  const auto second = timeout();
  close(main_stream);
  EXPECT_TRUE(run(second).duplicate);
  EXPECT_EQ(states(), "main closed 0;");
}

TEST_F(answer_rules_test, stores_a_sign_of_life_only_now_and_then) {
  begin_at(eleventh_feature_level);
  const auto first = timeout().silent_since;
  pass(renewal_ms_for(timeout_ms) - 1);
  write(main_stream, "one");
  EXPECT_EQ(timeout().silent_since, first);
  pass(1);
  write(main_stream, "two");
  EXPECT_GT(timeout().silent_since, first);
  EXPECT_EQ(listed(false).size(), 1U);
}

TEST_F(answer_rules_test, lists_no_purged_message_and_does_not_time_it_out) {
  begin_at(eleventh_feature_level);
  const auto late = timeout();
  run(command::messages_hide{a, 0, {}});
  EXPECT_TRUE(listed(false).empty());
  EXPECT_EQ(run(late).error, errc::not_found);
}

TEST_F(answer_rules_test, asks_for_a_trim_at_most_once_a_minute) {
  begin_at(eleventh_feature_level);
  const auto trims_after = [this](std::string_view number, int deltas) {
    const auto before = node.replica().mark().hidden_at;
    command::append_message message;
    message.channel_type = a.type;
    message.channel_id = a.id;
    message.client_msg_no = number;
    message.setting = wire::setting::stream;
    auto end = event(main_stream, stream_status::closed);
    end.client_msg_no = number;
    end.owner_seq = static_cast<std::uint32_t>(run(message).seq);
    for (int i = 0; i < deltas; ++i)
      write(main_stream, "x");
    run(end);
    return node.replica().mark().hidden_at != before;
  };
  EXPECT_FALSE(trims_after("short", 10));
  EXPECT_TRUE(trims_after("long", 300));
  EXPECT_FALSE(trims_after("soon", 300));
  pass(60'000);
  EXPECT_TRUE(trims_after("later", 0));
}

} // namespace jindou::test
