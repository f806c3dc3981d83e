#include "messages/basics/hash.hpp"
#include "messages/basics/little_endian.hpp"
#include "messages/raft/membership.hpp"
#include "storage/state/rules/apply.hpp"
#include "tests/support/entry_maker.hpp"
#include "tests/support/former_record.hpp"
#include "tests/support/memory_tables.hpp"

#include <gtest/gtest.h>

namespace jindou::storage {

namespace {

using command::applied;
using command::list;

class apply_test : public testing::Test {
protected:
  applied run(byte_vector rec) {
    auto pos = next_pos_++;
    state.keep(pos, rec);
    changed.clear();
    auto res = apply(state, rec, pos, changed);
    EXPECT_TRUE(res);
    return res ? *res : applied{};
  }

  applied run(const command::any& x) {
    return run(make(x));
  }

  applied send(std::string_view from, std::string_view number,
               std::string_view payload = "hello",
               std::string_view channel = "g1", std::uint16_t flags = 0) {
    command::append_message x;
    x.message_id = next_id_++;
    x.channel_type = channel_type::group;
    x.channel_id = channel;
    x.from_uid = from;
    x.client_msg_no = number;
    x.payload = payload;
    x.flags = flags;
    return run(former ? test::former_record(make(x)) : make(x));
  }

  channel* find(const char* id, std::uint8_t type = channel_type::group) {
    return *state.find(type, id);
  }

  std::vector<std::string> uids(const char* id, list which = list::subscriber,
                                std::uint8_t type = channel_type::group) {
    return *uids_on_list(state.rows(), find(id, type)->row.chan_no, which);
  }

  command::conversation_put conversation(message_seq read_to,
                                         command::conversation_put::mode how) {
    command::conversation_put x;
    x.uid = "u1";
    x.channel = key;
    x.read_to = read_to;
    x.how = how;
    return x;
  }

  const channel_key key{channel_type::group, "g1"};
  memory_tables state{{}, {}};
  test::entry_maker make;
  std::vector<slot_id> changed;
  /// Messages are sent as a program of store format 3 would have stored them.
  bool former = false;

private:
  position next_pos_ = 100;
  message_id next_id_ = 1'000;
};

} // namespace

// -- messages -----------------------------------------------------------------

TEST_F(apply_test, numbers_messages_of_a_channel_from_1_without_a_gap) {
  for (message_seq seq = 1; seq <= 200; ++seq) {
    auto res = send("a", "n" + std::to_string(seq));
    EXPECT_EQ(res.seq, seq);
    EXPECT_EQ(res.error, errc::none);
    EXPECT_EQ(res.message_id, 999 + seq);
    if (seq % 3 == 0)
      run(make.other(record::kind::noop));
    if (seq % 5 == 0)
      run(command::channel_put{key, 0, false});
  }
}

TEST_F(apply_test, knows_a_replaced_message_by_the_payload_that_was_sent) {
  const auto send_replaced
    = [this](std::string_view sent, std::string_view stored) {
        command::append_message x;
        x.channel_type = key.type;
        x.channel_id = key.id;
        x.from_uid = "a";
        x.client_msg_no = "n";
        x.payload = stored;
        x.flags = command::append_flags::replaced;
        x.sent_checksum = command::payload_checksum(sent);
        return run(x);
      };
  EXPECT_EQ(send_replaced("one", "x").error, errc::corrupt) << "as in 0.3.0";
  byte_vector level;
  append_le(level, std::uint32_t{3});
  run(make.other(record::kind::feature_level, level));
  EXPECT_EQ(send_replaced("one", "x").seq, 1U);
  EXPECT_TRUE(send_replaced("one", "y").duplicate);
  EXPECT_TRUE(send("a", "n", "one").duplicate);
  EXPECT_EQ(send_replaced("two", "x").seq, 2U);
  EXPECT_EQ(send("a", "n", "x").seq, 3U);
  EXPECT_EQ(send_replaced("x", "z").seq, 3U);
}

TEST_F(apply_test, knows_a_retry_by_its_sorted_payload_and_by_its_bytes) {
  using namespace command::append_flags;
  const auto send_sorted
    = [this](std::string_view payload, std::string_view sorted) {
        command::append_message x;
        x.channel_type = key.type;
        x.channel_id = key.id;
        x.from_uid = "a";
        x.client_msg_no = "n";
        x.payload = payload;
        x.flags = once | replaced;
        x.sent_checksum = command::payload_checksum(sorted);
        return run(x);
      };
  byte_vector level;
  append_le(level, std::uint32_t{3});
  run(make.other(record::kind::feature_level, level));
  EXPECT_EQ(send("a", "n", "ba", "g1", once).seq, 1U);
  EXPECT_EQ(send_sorted("ba", "ab").seq, 1U);
  EXPECT_EQ(send_sorted("cba", "abc").seq, 2U);
  EXPECT_EQ(send_sorted("bca", "abc").seq, 2U);
  EXPECT_EQ(send("a", "n", "abc", "g1", once).seq, 2U);
  EXPECT_EQ(send("a", "n", "cba").seq, 2U);
}

TEST_F(apply_test, counts_channels_apart_and_numbers_them_by_first_use) {
  EXPECT_EQ(send("a", "1", "x", "g1").chan_no, 1U);
  EXPECT_EQ(send("a", "1", "x", "g2").chan_no, 2U);
  EXPECT_EQ(send("a", "2", "x", "g2").seq, 2U);
  EXPECT_EQ(send("a", "2", "x", "g1").seq, 2U);
  EXPECT_EQ(state.mark().next_chan, 3U);
}

TEST_F(apply_test, answers_a_repeat_with_the_first_id_and_seq) {
  auto first = send("a", "n1");
  send("a", "n2");
  auto again = send("a", "n1");
  EXPECT_TRUE(again.duplicate);
  EXPECT_FALSE(again.payload_differs);
  EXPECT_EQ(again.message_id, first.message_id);
  EXPECT_EQ(again.seq, first.seq);
  EXPECT_EQ(again.chan_no, first.chan_no);
  EXPECT_EQ(send("a", "n3").seq, 3U);
}

TEST_F(apply_test, answered_another_text_under_a_used_number_as_a_repeat) {
  send("a", "1", "good evening");
  auto next = send("a", "1", "good morning");
  EXPECT_FALSE(next.duplicate);
  EXPECT_EQ(next.seq, 2U);
  EXPECT_EQ(send("a", "1", "good evening").seq, 1U);
  EXPECT_EQ(send("a", "1", "good morning").seq, 2U);
  EXPECT_EQ(find("g1")->head.last_seq, 2U);
}

TEST_F(apply_test, decides_on_former_entries_by_the_number_alone) {
  former = true;
  send("a", "n1", "hello");
  auto again = send("a", "n1", "other");
  EXPECT_TRUE(again.duplicate);
  EXPECT_TRUE(again.payload_differs);
  EXPECT_EQ(again.seq, 1U);
  EXPECT_EQ(send("b", "n1", "other").seq, 2U);
  former = false;
  EXPECT_EQ(send("a", "n1", "hello").seq, 1U) << "a repeat, over the change";
  EXPECT_EQ(send("a", "n1", "other").seq, 3U);
  EXPECT_EQ(send("a", "n1", "other").seq, 3U);
}

TEST_F(apply_test, knows_who_sent_last) {
  auto last
    = [this](const char* uid) { return state.last_of(*find("g1"), uid)->seq; };
  send("a", "n1");
  send("b", "n1");
  send("a", "n2");
  send("a", "n2"); // a repeat is no message
  send("b", "n3", "hello", "g2");
  EXPECT_EQ(last("a"), 3U);
  EXPECT_EQ(last("b"), 2U);
  EXPECT_EQ(last("c"), 0U);
}

TEST_F(apply_test, gives_rows_the_time_of_the_clock_not_of_the_log) {
  make.head().time = 1'600'000'000'000; // while the log is ahead of it
  EXPECT_EQ(send("a", "n1").time, 1'600'000'000'000U);
  run(command::channel_put{key, 0, false});
  EXPECT_EQ(find("g1")->row.updated, 1'600'000'000'000U);
}

TEST_F(apply_test, tells_senders_and_channels_apart) {
  send("a", "n1");
  EXPECT_FALSE(send("b", "n1").duplicate);
  EXPECT_FALSE(send("a", "n1", "hello", "g2").duplicate);
  EXPECT_TRUE(send("b", "n1").duplicate);
}

TEST_F(apply_test, stored_a_repeat_when_nine_senders_shared_a_number) {
  for (int i = 1; i <= 9; ++i)
    EXPECT_FALSE(send("u" + std::to_string(i), "n1").duplicate);
  auto again = send("u1", "n1");
  EXPECT_TRUE(again.duplicate);
  EXPECT_EQ(again.seq, 1U);
  EXPECT_EQ(find("g1")->head.last_seq, 9U);
}

TEST_F(apply_test, takes_no_other_message_of_the_same_hash_for_a_repeat) {
  send("b", "n2");
  auto hash = hash_of_sent_message(
    hash_of_sent_number(hash_of_number(key.type, key.id, "n1"), "a"),
    record::crc32c(as_bytes("hello")), 5);
  auto now = static_cast<std::uint32_t>(make.head().log_time / 1'000);
  state.ring().add({hash, now, 1});
  EXPECT_FALSE(send("a", "n1").duplicate);
}

TEST_F(apply_test, finds_a_record_whose_hash_lacks_the_sender) {
  send("a", "n1", "hello", "g1", command::append_flags::no_duplicate_check);
  auto now = static_cast<std::uint32_t>(make.head().log_time / 1'000);
  state.ring().add({hash_of_number(key.type, key.id, "n1"), now, 1},
                   hash_cover::number);
  EXPECT_FALSE(send("b", "n1").duplicate);
  auto again = send("a", "n1");
  EXPECT_TRUE(again.duplicate);
  EXPECT_EQ(again.seq, 1U);
}

TEST_F(apply_test, never_takes_messages_without_a_number_for_repeats) {
  EXPECT_FALSE(send("a", "").duplicate);
  EXPECT_FALSE(send("a", "").duplicate);
  EXPECT_EQ(state.ring().size(), 0U);
}

TEST_F(apply_test, checks_nothing_if_the_flag_says_so) {
  using namespace command::append_flags;
  send("a", "n1");
  auto again = send("a", "n1", "hello", "g1", no_duplicate_check);
  EXPECT_FALSE(again.duplicate);
  EXPECT_EQ(again.seq, 2U);
  EXPECT_EQ(state.ring().size(), 1U);
}

TEST_F(apply_test, forgets_a_number_after_three_days_of_log_time) {
  send("a", "n1");
  make.head().log_time += 3 * 24 * 3'600 * 1'000ULL;
  EXPECT_TRUE(send("a", "n1").duplicate);
  make.head().log_time += 1'000;
  EXPECT_FALSE(send("a", "n1").duplicate);
}

TEST_F(apply_test, finds_a_channel_by_its_number) {
  command::append_message x;
  x.chan_no = send("a", "n1").chan_no;
  x.channel_type = channel_type::group;
  x.from_uid = "a";
  x.client_msg_no = "n1";
  x.payload = "hello";
  EXPECT_TRUE(run(x).duplicate);
  x.client_msg_no = "n2";
  EXPECT_EQ(run(x).seq, 2U);
}

TEST_F(apply_test, refuses_a_number_that_no_channel_has) {
  command::append_message x;
  x.chan_no = 7;
  x.channel_type = channel_type::group;
  EXPECT_EQ(run(x).error, errc::corrupt);
  EXPECT_EQ(state.mark().next_chan, 1U);
}

TEST_F(apply_test, stops_at_the_last_seq_that_has_a_key) {
  send("a", "n1");
  find("g1")->head.last_seq = seq_max;
  EXPECT_EQ(send("a", "n2").error, errc::unavailable);
}

TEST_F(apply_test, stops_at_the_last_channel_that_has_a_key) {
  state.mark().next_chan = chan_no_max + 1;
  EXPECT_EQ(send("a", "n1").error, errc::unavailable);
  EXPECT_EQ(run(command::channel_put{key, 0, false}).error, errc::unavailable);
}

TEST_F(apply_test, notes_in_the_log_block_which_entries_stored_a_message) {
  send("a", "n1");
  send("a", "n1");
  run(make.other(record::kind::noop));
  send("a", "n2");
  std::vector<std::uint16_t> hints;
  for (auto& x : state.places(0))
    hints.push_back(x.hint);
  EXPECT_EQ(hints, (std::vector<std::uint16_t>{0, 1, 0, 0, 2}));
}

TEST_F(apply_test, stops_the_process_at_an_entry_applied_twice) {
  auto rec = make(command::user_put{"u1", ""});
  run(rec);
  EXPECT_DEATH(static_cast<void>(apply(state, rec, 7, changed)), "index");
}

TEST_F(apply_test, stops_the_process_at_a_gap) {
  make.head().index = 5;
  auto rec = make(command::user_put{"u1", ""});
  EXPECT_DEATH(static_cast<void>(apply(state, rec, 7, changed)), "index");
}

TEST_F(apply_test, refuses_a_command_that_cannot_be_read) {
  auto rec = make(command::user_put{"u1", ""});
  rec.push_back(std::byte{0});
  EXPECT_EQ(run(rec).error, errc::corrupt);
  EXPECT_EQ(state.mark().applied, 2U);
}

// -- channels and lists -------------------------------------------------------

TEST_F(apply_test, makes_a_record_only_by_a_record_command) {
  using namespace command::channel_flags;
  send("a", "n1");
  EXPECT_EQ(find("g1")->row.flags, 0U);
  run(command::channel_put{key, large, false});
  EXPECT_EQ(find("g1")->row.flags, large | exists);
  EXPECT_EQ(run(command::channel_put{key, ban, true}).changed, 0U);
  EXPECT_EQ(find("g1")->row.flags, large | exists);
  EXPECT_EQ(run(command::channel_put{key, ban, false}).changed, 1U);
  EXPECT_EQ(find("g1")->row.flags, ban | exists);
}

TEST_F(apply_test, disbands_only_what_has_a_record) {
  using namespace command::channel_flags;
  EXPECT_EQ(run(command::channel_disband{key}).changed, 0U);
  EXPECT_EQ(find("g1"), nullptr);
  run(command::members_add{key, list::deny, false, {"a"}});
  EXPECT_EQ(run(command::channel_disband{key}).changed, 0U);
  run(command::channel_put{key, 0, false});
  EXPECT_EQ(run(command::channel_disband{key}).changed, 1U);
  EXPECT_EQ(find("g1")->row.flags, disband | exists);
}

TEST_F(apply_test, counts_what_a_list_command_changed) {
  using names = std::vector<std::string>;
  EXPECT_EQ(
    run(command::members_add{key, list::subscriber, false, {"b", "a"}}).changed,
    2U);
  EXPECT_EQ(
    run(command::members_add{key, list::subscriber, false, {"a", "c", "c"}})
      .changed,
    1U);
  EXPECT_EQ(uids("g1"), (names{"a", "b", "c"}));
  EXPECT_EQ(
    run(command::members_remove{key, list::subscriber, {"a", "x"}}).changed,
    1U);
  EXPECT_EQ(find("g1")->row.counts[0], 2U);
  EXPECT_EQ(
    run(command::members_add{key, list::subscriber, true, {"z"}}).changed, 3U);
  EXPECT_EQ(uids("g1"), (names{"z"}));
  EXPECT_EQ(run(command::members_clear{key, list::subscriber}).changed, 1U);
  EXPECT_EQ(uids("g1"), names{});
  EXPECT_EQ(find("g1")->row.list_version, 5U);
}

TEST_F(apply_test, keeps_the_three_lists_apart) {
  run(command::members_add{key, list::deny, false, {"a"}});
  run(command::members_add{key, list::allow, false, {"b"}});
  run(command::members_clear{key, list::subscriber});
  EXPECT_EQ(uids("g1", list::deny), (std::vector<std::string>{"a"}));
  EXPECT_EQ(uids("g1", list::allow), (std::vector<std::string>{"b"}));
}

TEST_F(apply_test, makes_no_channel_by_taking_away) {
  run(command::members_remove{key, list::deny, {"a"}});
  run(command::members_clear{key, list::deny});
  EXPECT_EQ(state.mark().next_chan, 1U);
}

TEST_F(apply_test, names_the_slots_whose_views_changed) {
  using slots = std::vector<slot_id>;
  run(command::members_add{key, list::deny, false, {"a"}});
  EXPECT_EQ(changed, (slots{slot_of(hash_of_channel(2, "g1"))}));
  run(command::members_add{key, list::deny, false, {"a"}});
  EXPECT_EQ(changed, slots{});
  run(command::channel_put{{channel_type::person, "u1"}, 0, false});
  EXPECT_EQ(changed, (slots{slot_of(hash_of_channel(1, "u1")),
                            slot_of(hash_of_user("u1"))}));
  run(command::user_put{"u2", ""});
  EXPECT_EQ(changed, (slots{slot_of(hash_of_user("u2"))}));
}

// -- users and what belongs to them -------------------------------------------

TEST_F(apply_test, makes_a_user_once) {
  run(command::user_put{"u1", "p1"});
  EXPECT_EQ(run(command::user_put{"u1", "p2"}).changed, 0U);
  EXPECT_EQ((*state.rows().find<user_row>("u1"))->plugin_no, "p1");
}

TEST_F(apply_test, makes_the_user_of_a_device) {
  run(command::device_put{"u1", 1, device_level::master, "t1"});
  run(command::device_put{"u1", 1, device_level::slave, "t2"});
  EXPECT_TRUE((*state.rows().find<user_row>("u1")).has_value());
  EXPECT_EQ((*state.rows().find<device_row>("u1", 1))->token, "t2");
  EXPECT_EQ((*state.rows().find<device_row>("u1", 1))->level,
            device_level::slave);
  EXPECT_FALSE((*state.rows().find<device_row>("u1", 2)).has_value());
}

TEST_F(apply_test, treats_a_conversation_as_its_mode_says) {
  using mode = command::conversation_put::mode;
  auto read_to = [&] {
    return (*state.rows().find<conversation_row>("u1", key))->read_to;
  };
  EXPECT_EQ(run(conversation(5, mode::if_missing)).changed, 1U);
  EXPECT_EQ(run(conversation(9, mode::if_missing)).changed, 0U);
  EXPECT_EQ(read_to(), 5U);
  EXPECT_EQ(run(conversation(3, mode::raise)).changed, 0U);
  EXPECT_EQ(run(conversation(7, mode::raise)).changed, 1U);
  EXPECT_EQ(read_to(), 7U);
  EXPECT_EQ(run(conversation(8, mode::raise_existing)).changed, 1U);
  run(conversation(2, mode::overwrite));
  EXPECT_EQ(read_to(), 2U);
  EXPECT_EQ(run(command::conversation_drop{"u1", key}).changed, 1U);
  EXPECT_EQ(run(command::conversation_drop{"u1", key}).changed, 0U);
  EXPECT_EQ(run(conversation(3, mode::raise_existing)).changed, 0U);
  EXPECT_FALSE((*state.rows().find<conversation_row>("u1", key)).has_value());
}

TEST_F(apply_test, notes_what_is_read_without_a_gap) {
  auto read = [&](message_seq first, message_seq last) {
    return run(command::conversation_read{"u1", key, first, last}).changed;
  };
  EXPECT_EQ(read(1, 5), 0U) << "there is no conversation, and none is made";
  EXPECT_FALSE((*state.rows().find<conversation_row>("u1", key)).has_value());
  run(conversation(5, command::conversation_put::mode::if_missing));
  EXPECT_EQ(read(7, 8), 0U) << "6 has not been read";
  EXPECT_EQ(read(6, 7), 1U);
  EXPECT_EQ(read(1, 6), 0U);
  EXPECT_EQ(read(1, 9), 1U);
  EXPECT_EQ((*state.rows().find<conversation_row>("u1", key))->read_to, 9U);
}

TEST_F(apply_test, opens_conversations_for_those_who_have_none) {
  run(conversation(5, command::conversation_put::mode::if_missing));
  command::conversations_open all{
    key, command::conversation_kind::command, 3, {"u1", "", "u2", "u3", "u2"}};
  EXPECT_EQ(run(all).changed, 2U);
  EXPECT_EQ((*state.rows().find<conversation_row>("u1", key))->read_to, 5U);
  EXPECT_EQ((*state.rows().find<conversation_row>("u1", key))->kind,
            command::conversation_kind::chat);
  auto fresh = *state.rows().find<conversation_row>("u3", key);
  ASSERT_TRUE(fresh);
  EXPECT_EQ(fresh->read_to, 3U);
  EXPECT_EQ(fresh->kind, command::conversation_kind::command);
  EXPECT_EQ(run(all).changed, 0U);
}

TEST_F(apply_test, drops_the_conversations_of_those_who_have_one) {
  run(command::conversations_open{key, 0, 3, {"u1", "u2", "u3"}});
  EXPECT_EQ(run(command::conversations_drop{key, {"u1", "u3", "u4"}}).changed,
            2U);
  EXPECT_FALSE(*state.rows().find<conversation_row>("u1", key));
  EXPECT_TRUE(*state.rows().find<conversation_row>("u2", key));
  EXPECT_FALSE(*state.rows().find<conversation_row>("u3", key));
}

TEST_F(apply_test, refuses_empty_names) {
  EXPECT_EQ(run(command::user_put{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::device_put{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::channel_put{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::members_add{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::conversation_put{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::control_put{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::conversations_open{}).error, errc::invalid_argument);
  EXPECT_EQ(run(command::append_message{}).error, errc::invalid_argument);
}

TEST_F(apply_test, keeps_named_values) {
  run(command::control_put{"n", "v1"});
  run(command::control_put{"n", "v2"});
  EXPECT_EQ(*control_value(state.rows(), "n"), "v2");
}

// -- the replica's own --------------------------------------------------------

TEST_F(apply_test, keeps_a_digest_over_results) {
  EXPECT_EQ(state.mark().digest, 0U);
  send("a", "n1"); // golden: replicated state
  EXPECT_EQ(state.mark().digest, 6086425408105465769U);
  send("a", "n1");
  EXPECT_EQ(state.mark().digest, 14246756977517335324U);
}

TEST_F(apply_test, remembers_terms_members_and_level) {
  raft::membership members{2, {{7, 1, raft::member_role::voter}}};
  run(make.other(record::kind::membership, encode(members)));
  byte_vector level;
  append_le(level, std::uint32_t{3});
  make.head().term = 9;
  run(make.other(record::kind::feature_level, level));
  EXPECT_EQ(state.mark().members, members);
  EXPECT_EQ(state.mark().feature_level, 3U);
  EXPECT_EQ(state.mark().terms, (std::vector<raft::term_run>{{2, 2}, {3, 9}}));
  EXPECT_EQ(state.mark().applied_term, 9U);
}

TEST_F(apply_test, keeps_the_newest_terms_however_often_a_node_starts) {
  for (std::uint64_t term = 10; term < 200; ++term) {
    make.head().term = term;
    send("a", "");
  }
  auto& runs = state.mark().terms;
  EXPECT_EQ(runs.size(), 64U);
  EXPECT_EQ(runs.back().term, 199U);
  EXPECT_EQ(runs.front().term, 136U);
}

} // namespace jindou::storage
