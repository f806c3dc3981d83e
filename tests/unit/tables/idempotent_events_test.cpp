#include "messages/basics/little_endian.hpp"
#include "messages/chat/conversations/catch_up_tables.hpp"
#include "messages/chat/streams/event_ids_row.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "tests/unit/storage/revisions/revision_world.hpp"

#include <string>
#include <string_view>
#include <vector>

// Tests the stream events with `is_idempotent`.

namespace jindou::test {

namespace {

struct idempotent_events_test : testing::Test, revision_world {
  void begin_at(std::uint32_t level) {
    begin_at_level(level);
    command::append_message x;
    x.channel_type = a.type;
    x.channel_id = a.id;
    x.client_msg_no = "n";
    x.setting = wire::setting::stream;
    x.put_details({command::detail_flags::one_end});
    run(x);
  }

  command::event_put event(std::string_view key, std::string_view id,
                           std::string_view text,
                           stream_status status = stream_status::none) const {
    command::event_put x;
    x.channel = a;
    x.client_msg_no = "n";
    x.owner_seq = 1;
    x.is_idempotent = true;
    x.event.key = key;
    x.event.status = status;
    x.event.event_id = id;
    append_text(x.event.text, text);
    return x;
  }

  command::applied delta(std::string_view id, std::string_view text) {
    auto x = event(main_stream, id, text);
    x.effect = event_effect::append;
    return run(x);
  }

  command::event_put finish(std::string_view text) const {
    return event(finish_stream, "f", text, stream_status::closed);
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
               + std::to_string(x.seq) + ' ' + std::string{as_text(x.text)}
               + ';';
    return res;
  }

  template <class Row>
  bool has_row() {
    return *node.replica().rows().has<Row>(a);
  }
};

} // namespace

TEST_F(idempotent_events_test, ignores_a_retry_after_later_events) {
  begin_at(eleventh_feature_level);
  delta("1", "a");
  run(event("card", "2", "old"));
  node.state_checkpoint();
  delta("3", "b");
  run(event("card", "4", "new"));
  for (const auto& x : {delta("1", "a"), run(event("card", "2", "old"))}) {
    EXPECT_TRUE(x.duplicate);
    EXPECT_EQ(x.stream, stream_status::open);
  }
  EXPECT_EQ(states(), "main open 0 ab;card open 0 new;");
}

TEST_F(idempotent_events_test, forgets_only_the_oldest_id) {
  begin_at(eleventh_feature_level);
  for (std::size_t i = 0; i <= keyed::event_ids_row::ids_max; ++i)
    ASSERT_FALSE(delta(std::to_string(i), "x").duplicate);
  EXPECT_TRUE(delta("1", "x").duplicate);
  EXPECT_FALSE(delta("0", "x").duplicate);
}

TEST_F(idempotent_events_test, does_not_remember_a_rejected_event) {
  begin_at(eleventh_feature_level);
  auto early = event(main_stream, "2", "b");
  early.effect = event_effect::append;
  early.offset = 1;
  EXPECT_EQ(run(early).error, errc::invalid_argument);
  delta("1", "a");
  run(early);
  EXPECT_EQ(states(), "main open 0 ab;");
}

TEST_F(idempotent_events_test, ignores_a_delta_for_an_ended_stream) {
  begin_at(eleventh_feature_level);
  run(event(main_stream, "1", "a", stream_status::cancelled));
  run(event("card", "2", "c"));
  const auto late = delta("3", "b");
  EXPECT_TRUE(late.duplicate);
  EXPECT_EQ(late.stream, stream_status::cancelled);
  EXPECT_EQ(late.changed, 1U);
}

TEST_F(idempotent_events_test, numbers_the_streams_that_a_finish_closes) {
  begin_at(eleventh_feature_level);
  delta("1", "a");
  run(event("tool", "2", "t", stream_status::error));
  run(event("card", "3", "c"));
  EXPECT_TRUE(has_row<keyed::event_ids_row>());
  EXPECT_EQ(run(finish("")).changed, 4U);
  EXPECT_FALSE(has_row<keyed::event_ids_row>());
  EXPECT_TRUE(has_row<keyed::finished_stream_row>());
  EXPECT_EQ(delta("1", "a").changed, 3U);
  for (const auto& x : {run(event("new", "5", "n")), run(finish("again"))}) {
    EXPECT_TRUE(x.duplicate);
    EXPECT_EQ(x.stream, stream_status::closed);
    EXPECT_EQ(x.changed, 4U);
  }
  EXPECT_EQ(states(), "main closed 3 a;tool error 1 t;card closed 2 c;");
}

TEST_F(idempotent_events_test, keeps_a_private_stream_apart_from_the_finish) {
  begin_at(eleventh_feature_level);
  delta("1", "a");
  auto note = event("note", "2", "secret");
  note.event.visibility = "private";
  run(note);
  run(finish("whole"));
  EXPECT_EQ(states(), "main closed 1 whole;note closed 2 secret;");
  for (const auto& x : streams())
    EXPECT_EQ(is_private(x.last_visibility()), x.key == "note");
}

TEST_F(idempotent_events_test, shows_no_snapshot_of_a_private_finish) {
  begin_at(eleventh_feature_level);
  delta("1", "a");
  auto end = finish("secret");
  end.event.visibility = "private";
  run(end);
  EXPECT_EQ(states(), "main closed 1 a;");
  EXPECT_TRUE(has_row<keyed::finished_stream_row>());
}

TEST_F(idempotent_events_test, counts_each_copy_of_the_last_snapshot) {
  begin_at(eleventh_feature_level);
  const std::string part(stream_bytes_per_message_max / 8, 'x');
  for (const auto* key : {"1", "2", "3", "4", "5", "6", "7"})
    run(event(key, key, "a"));
  EXPECT_EQ(run(finish(part + 'x')).error, errc::too_large);
  EXPECT_EQ(states().find("closed"), std::string::npos);
  EXPECT_EQ(run(finish(part)).error, errc::none);
}

TEST_F(idempotent_events_test, forgets_the_ids_of_a_deleted_message) {
  begin_at(eleventh_feature_level);
  delta("1", "a");
  run(deletion({1}));
  EXPECT_FALSE(has_row<keyed::event_ids_row>());
}

TEST_F(idempotent_events_test, is_rejected_below_its_level) {
  begin_at(tenth_feature_level);
  EXPECT_EQ(delta("1", "a").error, errc::invalid_argument);
}

} // namespace jindou::test
