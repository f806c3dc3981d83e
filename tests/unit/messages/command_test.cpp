#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/limits.hpp"
#include "messages/text/hex.hpp"
#include "tests/support/former_record.hpp"

#include <gtest/gtest.h>

using namespace jindou;

namespace {

command::append_message sample_message() {
  command::append_message res;
  res.message_id = 0x0102030405060708;
  res.expire = 60;
  res.channel_type = channel_type::group;
  res.setting = 0x80;
  res.flags = command::append_flags::red_dot;
  res.from_uid = "u1";
  res.client_msg_no = "n1";
  res.channel_id = "g1";
  res.topic = "t";
  res.payload = "hello";
  return res;
}

/// One of each, with the hex of its body (record from byte 56 on).
struct golden {
  command::any cmd;
  std::string body;
};

std::vector<golden> goldens() {
  using namespace command;
  channel_key g1{2, "g1"};
  auto numbered = sample_message();
  numbered.chan_no = 5;
  numbered.channel_id = {};
  auto brought = sample_message();
  brought.stream_no = "s1";
  brought.sent_id = "g1c";
  return {
    {sample_message(),
     "0807060504030201000000003c00000002000200020001000500000002800200"
     "0000000075316e3167317468656c6c6f"},
    {numbered,
     "0807060504030201050000003c00000002000200000001000500000002800200"
     "0000000075316e317468656c6c6f"},
    {brought, "0807060504030201000000003c00000002000200020001000500000002800200"
              "0200030075316e3167317473316731636865"
              "6c6c6f"},
    {channel_put{g1, channel_flags::exists | channel_flags::large, true},
     "0102020067312100000001"},
    {channel_disband{g1}, "010202006731"},
    {members_add{g1, command::list::deny, true, {"a", "bc"}},
     "0102020067310101020001006102006263"},
    {members_remove{g1, command::list::allow, {"a"}},
     "010202006731020100010061"},
    {members_clear{g1, command::list::subscriber}, "01020200673100"},
    {user_put{"u1", "p"}, "0102007531010070"},
    {device_put{"u1", 1, device_level::master, "tok"},
     "0102007531010103000000746f6b"},
    {conversation_put{"u1", g1, 1, 9, 3, conversation_put::mode::raise},
     "01020075310202006731010900000000000000030000000000000002"},
    {conversation_drop{"u1", g1}, "01020075310202006731"},

    {control_put{"slots", "xyz"}, "010500736c6f74730300000078797a"},
    {conversations_open{g1, conversation_kind::command, 9, {"a", "bc"}},
     "010202006731010900000000000000020001006102006263"},
    {conversation_read{"u1", g1, 3, 9}, "010200753102020067310300000000000000"
                                        "0900000000000000"},
    {conversations_drop{g1, {"a", "bc"}}, "0102020067310200010061020062"
                                          "63"},
    {event_put{g1,
               "n",
               event_effect::append,
               {"k",
                stream_status::open,
                3,
                4,
                "i",
                "t",
                "v",
                5,
                "e",
                "1",
                {std::byte{6}}},
               "s",
               "f",
               7,
               "2"},
     "01020200673101006e0001006b010304000000010069010074010076"
     "050000000000000001006501000000310100000006"
     "01007301006607000000000000000100000032"},
    {messages_hide{g1, 9, "p"}, "01020200673109000000010070"},
    {messages_remove{3, 9, {"n"}}, "010300000009000000010001006e"},
    {message_expire{3, 9, 5, 7, "n"}, "01030000000900000000000000"
                                      "0500000000000000070000000000000001006e"},
    {log_trim{9}, "010900000000000000"},
    {message_edit{g1, 9, 5, 4, 3, "r", 2, {std::byte{6}}},
     "010202006731090000000000000005000000000000000400000000000000"
     "030000000000000001007202000000000000000100000006"},
    {messages_delete{g1, {{9, 7, 5, 4, "u", "n"}}},
     "010202006731010009000000000000000700000000000000"
     "0500000000000000040000000000000001007501006e"},
    {user_drop{"u1"}, "0102007531"},
    {sender_drop{g1, "u1"}, "01020200673102007531"},
    {control_drop{"n"}, "0101006e"},
    {table_put{22, 4, {std::byte{6}}}, "0116040000000100000006"},
    {table_drop{22, {std::byte{6}}}, "01160100000006"},
    {allowed_drop{g1, "u1"}, "01020200673102007531"},
    {profile_put{g1, "u", {"n", {}, "", true}, 9},
     "010202006731010075090000000000000001010000006e0001000000000101"},
    {group_create{g1, "", "u", {"u"}, 7, {{}, "l"}},
     "01020200673100000100750100010075070000000001010000006c0000"},
    {group_add{g1, "u", {"v"}, 7}, "010202006731010075010001007607000000"},
    {group_remove{g1, "u", {"v"}}, "0102020067310100750100010076"},
    {role_put{g1, "u", "v", keyed::member_role::administrator},
     "01020200673101007501007602"},
    {settings_put{"u", g1, false, {}, "d"},
     "010100750202006731010000010100000064"},
    {draft_put{{"u", g1, false, {}, "d"}, 9},
     "0101007502020067310100000101000000640900000000000000"},
    {upload_charge{"u", 1, 2, 3},
     "01010075010000000000000002000000000000000300000000000000"},
    {upload_refund{"u", 1, 2}, "0101007501000000000000000200000000000000"},
    {marks_put{{{7, "u", 2, 3}}, {{"v", g1, 4, true}}},
     "01010007000000010075020000000300000001000100760202006731"
     "0400000001"},
    {reaction_put{g1, 9, 7, "u", "e"},
     "01020200673109000000000000000700000000000000010075010065"},
    {reaction_drop{g1, 9, "u"}, "0102020067310900000000000000010075"},
    {pin_put{g1, 9, 7, "u", true, 2},
     "01020200673109000000000000000700000000000000010075010200000000000000"},
    {inbox_marks_put{"u", g1, 9, true, {}, 2},
     "01010075020200673109000000000000000101000200000000000000"},
    {activation_put{"u", g1, true}, "01010075020200673101"},
    {flag_put{g1, 2, true}, "0102020067310200000001"},
    {pending_put{g1, "u", keyed::pending_check::unlisted},
     "01020200673101007502"},
    {pending_drop{1, 2}, "0101000000000000000200000000000000"},
    {group_join{g1, "u"}, "010202006731010075"},
    {group_silence{g1, "u", "v", true}, "01020200673101007501007601"},
    {group_settings{g1, "u", {}, true}, "010202006731010075000101"},
    {group_rules_put{g1, {1, 2}}, "0102020067310100000002000000"},
    {observers_add{g1, {"u"}}, "0102020067310100010075"},
    {observers_remove{g1, {"v"}}, "0102020067310100010076"},
    {staff_put{g1, {"u"}}, "0102020067310100010075"},
    {alerts_put{g1, true}, "01020200673101"},
    {members_assign{g1, {"u"}}, "0102020067310100010075"},
    {group_put{g1, 3, {{{std::byte{7}}}}, true},
     "0102020067310300000000000000010001000000070100"},
    {announcements_put{g1, {{"u", 3}}},
     "01020200673101000100750300000000000000"},
    {group_freeze{g1, true}, "01020200673101"},
    {finality_put{g1, true}, "01020200673101"},
    {send_ban_put{g1, true, 2}, "010202006731010200000000000000"},
    {flags_put{g1, 3, 1, "u", 5},
     "01020200673103000000010000000100750105000000"},
    {invite_put{g1, "u", "s", "t", 9, true},
     "010202006731010075010073010074090000000000000001"},
    {invite_drop{g1, "u", "s"}, "010202006731010075010073"},
    {invite_join{g1, "u", "s"}, "010202006731010075010073"},
    {join_request_put{g1, "u", "s"}, "010202006731010075010073"},
    {join_request_end{g1, "u", "v", true}, "01020200673101007501007601"},
    {bar_put{g1, "u", "v", true}, "01020200673101007501007601"},
    {sanctions_keep{g1, "u", 3}, "0102020067310100750300000000000000"},
    {device_token_put{"u", 2, "d", device_level::master, "h"},
     "010100750201006401010068"},
    {devices_log_out{"u", 2, true, "d", 12, "r"},
     "0101007502010100640c010072"},
    {quote_put{g1, 1, 2, 3},
     "010202006731010000000000000002000000000000000300000000000000"},
    {quote_drop{g1, 1, 2, 3, 4, 5, {std::byte{7}}},
     "010202006731010000000000000002000000000000000300000000000000"
     "0400000000000000050000000100000007"},
    {import_extend{g1, 1, 2, {{2, 3}}},
     "01020200673101000000000000000200000000000000"
     "010002000000000000000300000000000000"},
    {vote_put{g1, 9, "u", 5, true}, "0102020067310900000000000000010075050001"},
    {poll_close{g1, 9, true}, "010202006731090000000000000001"},
    {labels_put{g1, "a b"}, "0102020067310300612062"},
    {group_erase{g1}, "010202006731"},
    {group_erase_end{g1, 3}, "0102020067310300000000000000"},
    {group_disband{g1, "u"}, "010202006731010075"},
    {block_put{"u", "v", true, 2}, "010100750100760102000000"},
    {contacts_charge{"u", {"v"}, 2}, "01010075010001007602000000"},
    {report_put{"r",
                "u",
                report_kind::user,
                report_reason::other,
                "n",
                1,
                2,
                {{keyed::report_place::message, "v", g1, "t", "k", 3, 4, 5,
                  false, true}}},
     "01010072010075010501006e01000000000000000200000000000000"
     "0100060100760202006731010000007401006b0300000000000000"
     "040000000000000005000000000000000001"},
    {report_close{"r", 5, "n"}, "010100720501006e"},
    {report_expire{"r", 2}, "010100720200000000000000"},
    {push_put{{"u", "i", push_provider::fcm, "t", true, "p", "a", false, true,
               2, "f", 3}},
     "0101007501006902010074010100700100610001020100660300000000000000"},
    {push_options_put{{"u", "i"}, {true, false, "t", "p"}},
     "01010075010069000000000000000000000000000000000000000000"
     "0100010074010070"},
    {push_claim{{"i", "u", 2}}, "010100690100750200000000000000"},
    {push_drop{"i", "u", 2}, "010100690100750200000000000000"},
    {hold_put{{"k", {keyed::holder_kind::report, "h"}}, 2, "u", true, false},
     "0101006b0301006802000000000000000100750100"},
    {holds_revoke{{{"k"}}, true, "u"}, "01010001006b00000001010075"},
    {holds_sweep{{{{"k"}, 2, sweep_result::postponed}}},
     "01010001006b000000020000000000000003"},
    {uses_recount{2, 3, 4, "u", true, "k "},
     "010200000003000000000000000400000001007501020000006b20"},
    {reminders_put{{{"u", g1, 1, 2, 3, "w", 4, 5, "i", 6, 7}}, true},
     "0101000100750202006731010000000000000002000000000000000300000000"
     "0000000100770400000000000000050000000000000001006906000000000000"
     "00070000000000000001"},
    {invitations_charge{"u", g1, {"v"}, 2},
     "010100750202006731010001007602000000"},
    {report_file{{.id = "r", .reporter = "u"}, 2, {{{}, "s", 3}}},
     "010100720100750005000000000000000000000000000000000000000002"
     "000000010000000000000000000000000000000000000000000000000000"
     "0000000000000000000000000001000000730300000000000000"},
    {report_erase{"r", "u"}, "01010072010075"},
    {removal_keep{{2, "g1"}, "u", 3}, "0102020067310100750300000000000000"},
  };
}

byte_vector encoded(const command::any& cmd) {
  byte_vector res;
  EXPECT_EQ(command::encode(cmd, res), errc::none);
  return res;
}

} // namespace

TEST(command_test, keeps_the_golden_bytes_of_every_command) {
  for (auto& [cmd, body] : goldens()) {
    auto rec = encoded(cmd);
    EXPECT_EQ(hex_of(byte_span{rec}.subspan(record::head_bytes)), body);
    auto head = "02" + std::string(22, '0') + "02" // format, kind command
                + hex_of(byte_span{rec}.subspan(13, 1)) + std::string(84, '0');
    EXPECT_EQ(hex_of(byte_span{rec}.first(record::head_bytes)), head);
    EXPECT_EQ(static_cast<int>(rec[13]), static_cast<int>(command::op_of(cmd)));
  }
}

TEST(command_test, reads_back_every_command) {
  for (auto& [cmd, body] : goldens()) {
    auto rec = encoded(cmd);
    auto back = command::decode(rec);
    ASSERT_TRUE(back) << body;
    EXPECT_EQ(*back, cmd) << body;
  }
}

TEST(command_test, reads_every_command_of_a_former_record) {
  for (auto& [cmd, body] : goldens()) {
    auto msg = std::get_if<command::append_message>(&cmd);
    if (msg && !msg->stream_no.empty())
      continue; // it had no place for that
    auto rec = test::former_record(encoded(cmd));
    auto back = command::decode(rec);
    ASSERT_TRUE(back) << body;
    EXPECT_EQ(*back, cmd) << body;
    for (std::size_t n = 0; n < rec.size(); ++n)
      EXPECT_FALSE(command::decode(byte_span{rec}.first(n))) << body << n;
  }
}

TEST(command_test, covers_every_alternative_with_its_own_code) {
  EXPECT_EQ(command::op_of(command::append_message{}),
            command::append_message::declared.code);
  EXPECT_EQ(command::op_of(command::members_add{}),
            command::members_add::declared.code);
  EXPECT_EQ(command::op_of(command::control_put{}),
            command::control_put::declared.code);
  EXPECT_EQ(command::op_of(command::conversations_open{}),
            command::conversations_open::declared.code);
  EXPECT_EQ(command::op_of(command::conversations_drop{}),
            command::conversations_drop::declared.code);
  EXPECT_EQ(command::op_of(command::event_put{}),
            command::event_put::declared.code);
  EXPECT_EQ(command::op_count, 96U);
}

TEST(command_test, appends_the_owner_and_the_offset_of_an_event) {
  command::event_put x;
  auto plain = encoded(x).size();
  x.owner_seq = 7;
  EXPECT_EQ(load_le<std::uint64_t>(&encoded(x).at(plain)), 7U);
  EXPECT_EQ(std::get<command::event_put>(*command::decode(encoded(x))), x);
  x.owner_seq = 0;
  x.offset = 0;
  EXPECT_EQ(load_le<std::uint64_t>(&encoded(x).at(plain)), 1ULL << 32);
  EXPECT_EQ(std::get<command::event_put>(*command::decode(encoded(x))), x);
}

TEST(command_test, appends_the_timeout_of_an_event) {
  command::event_put x;
  x.owner_seq = 7;
  const auto plain = encoded(x).size();
  x.timeout_ms = 8;
  EXPECT_EQ(load_le<std::uint64_t>(&encoded(x).at(plain)), 8U);
  EXPECT_EQ(std::get<command::event_put>(*command::decode(encoded(x))), x);
  x.silent_since = 9;
  EXPECT_EQ(load_le<std::uint64_t>(&encoded(x).at(plain + 8)), 9U);
  EXPECT_EQ(std::get<command::event_put>(*command::decode(encoded(x))), x);
}

TEST(command_test, marks_an_idempotent_event_in_the_top_bit_of_its_timeout) {
  command::event_put x;
  x.owner_seq = 7;
  const auto plain = encoded(x).size();
  x.is_idempotent = true;
  for (const auto timeout_ms : {0U, 8U}) {
    x.timeout_ms = timeout_ms;
    EXPECT_EQ(load_le<std::uint64_t>(&encoded(x).at(plain)),
              (1ULL << 63) + timeout_ms);
    EXPECT_EQ(std::get<command::event_put>(*command::decode(encoded(x))), x);
  }
}

TEST(command_test, appends_who_has_deleted_messages) {
  command::messages_delete x;
  const auto plain = encoded(x).size();
  x.by_user = true;
  EXPECT_EQ(hex_of(byte_span{encoded(x)}.subspan(plain)), "0100000000000000");
  x.by = command::change_author{command::changer::administrator, "u"};
  EXPECT_EQ(hex_of(byte_span{encoded(x)}.subspan(plain)),
            "030000000000000002010075");
  EXPECT_EQ(std::get<command::messages_delete>(*command::decode(encoded(x))),
            x);
}

TEST(command_test, refuses_every_shortened_and_every_lengthened_record) {
  for (auto& [cmd, body] : goldens()) {
    auto rec = encoded(cmd);
    for (std::size_t n = 0; n < rec.size(); ++n)
      EXPECT_FALSE(command::decode(byte_span{rec}.first(n))) << body << n;
    rec.push_back(std::byte{0});
    EXPECT_FALSE(command::decode(rec)) << body;
  }
}

TEST(command_test, accepts_a_changed_byte_only_as_another_valid_command) {
  for (auto& [cmd, body] : goldens()) {
    auto rec = encoded(cmd);
    for (std::size_t i = 12; i < rec.size(); ++i) {
      for (int x = 1; x < 256; ++x) {
        auto bad = rec;
        bad[i] ^= static_cast<std::byte>(x);
        auto back = command::decode(bad);
        if (!back)
          continue;
        auto again = encoded(*back); // what is accepted has exactly one form
        ASSERT_EQ(again[13], bad[13]);
        std::copy_n(bad.begin(), record::head_bytes, again.begin());
        ASSERT_TRUE(again == bad) << hex_of(again) << " from " << hex_of(bad);
      }
    }
  }
}

TEST(command_test, refuses_the_first_value_beyond_each_range) {
  using mode = command::conversation_put::mode;
  channel_key g{2, "g"};
  auto list = static_cast<command::list>(3);
  for (auto& x : command::sequence{
         command::members_add{g, list, false, {}},
         command::members_remove{g, list, {}}, command::members_clear{g, list},
         command::device_put{"u", 0, static_cast<device_level>(2), "t"},
         command::conversation_put{"u", g, 2, 0, 0, mode::raise},
         command::conversation_put{"u", g, 1, 0, 0, static_cast<mode>(4)},
         command::conversations_open{g, 2, 0, {}}})
    EXPECT_FALSE(command::decode(encoded(x))) << x.index();
}

TEST(command_test, leaves_the_id_out_when_the_number_is_known) {
  auto msg = sample_message();
  msg.chan_no = 5;
  auto rec = encoded(msg);
  auto back = command::decode_append(rec);
  ASSERT_TRUE(back);
  EXPECT_EQ(back->chan_no, 5U);
  EXPECT_EQ(back->channel_id, "");
  EXPECT_EQ(back->topic, "t");
}

TEST(command_test, needs_264_bytes_for_a_usual_message) {
  auto msg = sample_message();
  std::string payload(128, 'x');
  msg.from_uid = "user12345678"; // 12
  msg.client_msg_no = "0123456789abcdef0123456789abcdef";
  msg.topic = {};
  msg.chan_no = 1;
  msg.payload = payload;
  EXPECT_EQ(encoded(msg).size(), 264U);
}

TEST(command_test, reads_only_messages_on_the_hot_path) {
  auto rec = encoded(command::user_put{"u1", ""});
  EXPECT_FALSE(command::decode_append(rec));
  auto msg = encoded(sample_message());
  auto back = command::decode_append(msg);
  ASSERT_TRUE(back);
  EXPECT_EQ(*back, sample_message());
  msg[12] = static_cast<std::byte>(record::kind::noop);
  EXPECT_FALSE(command::decode_append(msg));
}

TEST(command_test, leaves_the_block_unchanged_when_a_command_is_too_large) {
  byte_vector out = encoded(sample_message());
  auto before = out;
  auto msg = sample_message();
  std::string payload(limits::command_bytes_max, 'x');
  msg.payload = payload;
  EXPECT_EQ(command::encode(msg, out), errc::too_large);
  EXPECT_EQ(out, before);
  std::string name(70'000, 'n');
  EXPECT_EQ(command::encode(command::user_put{name, ""}, out), errc::too_large);
  EXPECT_EQ(out, before);
  std::vector<std::string> uids(limits::uids_per_command_max + 1, "u");
  EXPECT_EQ(
    command::encode(
      command::members_add{{2, "g"}, command::list::deny, false, uids}, out),
    errc::too_large);
  EXPECT_EQ(out, before);
}

TEST(command_test, rejects_a_deletion_of_more_than_32_messages) {
  command::messages_delete x{{2, "g"}, {}};
  x.messages.resize(32);
  auto rec = encoded(x);
  EXPECT_TRUE(command::decode(rec));
  x.messages.emplace_back();
  byte_vector out;
  EXPECT_EQ(command::encode(x, out), errc::too_large);
  rec[record::head_bytes + 5] = std::byte{33};
  rec.resize(rec.size() + 36);
  EXPECT_FALSE(command::decode(rec));
}

TEST(command_test, puts_many_commands_into_one_block) {
  byte_vector out;
  std::vector<std::size_t> ends;
  auto all = goldens();
  for (auto& g : all) {
    ASSERT_EQ(command::encode(g.cmd, out), errc::none);
    ends.push_back(out.size());
  }
  std::size_t begin = 0;
  for (std::size_t i = 0; i < all.size(); ++i) {
    auto rec = byte_span{out}.subspan(begin, ends[i] - begin);
    auto back = command::decode(rec);
    ASSERT_TRUE(back);
    EXPECT_EQ(*back, all[i].cmd);
    begin = ends[i];
  }
}
