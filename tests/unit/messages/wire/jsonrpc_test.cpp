#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/jsonrpc/jsonrpc.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace jindou::wire::jsonrpc {

namespace {

std::string fixed_number() {
  return "made";
}

/// The refusal of `text`, or "" when it is accepted.
std::string refused(std::string_view text) {
  auto read = decode(text, fixed_number);
  return read ? std::string{} : read.error().message;
}

template <class Frame>
Frame accepted(const result<request, refusal>& read) {
  if (!read || !std::holds_alternative<Frame>(read->frame)) {
    ADD_FAILURE() << (read ? "another frame" : read.error().message);
    return {};
  }
  return std::get<Frame>(read->frame);
}

std::string encoded(const frame& f, std::string_view id = {}) {
  byte_vector out;
  EXPECT_EQ(encode(f, id, out), errc::none);
  return std::string{as_text(out)};
}

/// Feeds `stream` to a scanner in pieces of `piece` bytes and lists what comes
/// out: the texts of objects, "!n" for n bytes of malformed.
std::vector<std::string> cut_all(std::string_view stream, std::size_t piece) {
  std::vector<std::string> found;
  scanner s;
  std::size_t taken = 0;
  for (std::size_t end = 0; end < stream.size();) {
    end = std::min(end + piece, stream.size());
    for (bool more = false; !more && taken <= end;) {
      auto cut = s.cut(as_bytes(stream.substr(taken, end - taken)));
      if (auto* o = std::get_if<object>(&cut)) {
        found.emplace_back(o->text);
        taken += o->bytes;
      } else if (auto* f = std::get_if<bad_input>(&cut)) {
        found.push_back("!" + std::to_string(f->bytes));
        taken += f->bytes;
      } else {
        more = true;
      }
    }
  }
  return found;
}

} // namespace

TEST(jsonrpc_test, tells_the_protocols_apart_by_the_first_byte) {
  EXPECT_EQ(speaks_json(as_bytes(" \r\n\t{")), true);
  EXPECT_EQ(speaks_json(as_bytes("\x10\x4f")), false);
  EXPECT_EQ(speaks_json(as_bytes("[{")), false);
  EXPECT_EQ(speaks_json(as_bytes(" \n")), std::nullopt);
  EXPECT_EQ(speaks_json({}), std::nullopt);
}

TEST(jsonrpc_test, cuts_objects_however_they_arrive) {
  constexpr std::string_view stream
    = "{\"a\":1}{\"b\":\"}{\\\"\\\\\"} \r\n\t{\"c\":{\"d\":[{}]}}";
  std::vector<std::string> expected{"{\"a\":1}", "{\"b\":\"}{\\\"\\\\\"}",
                                    "{\"c\":{\"d\":[{}]}}"};
  for (std::size_t piece = 1; piece <= stream.size(); ++piece)
    EXPECT_EQ(cut_all(stream, piece), expected) << piece;
}

TEST(jsonrpc_test, drops_what_stands_between_objects_and_goes_on) {
  EXPECT_EQ(cut_all("xx{\"a\":1}}, {}", 100),
            (std::vector<std::string>{"!2", "{\"a\":1}", "!3", "{}"}));
}

TEST(jsonrpc_test, was_silenced_by_a_text_that_broke_off) {
  std::string ping = R"({"method":"ping","id":"1"})";
  for (std::string broken : {R"({"method":"send","params":{"channelId":"x)",
                             R"({"method":"se)", "{bad", "{", R"({"a")"}) {
    auto found = cut_all(broken + ping + ping, 1'000);
    ASSERT_EQ(found.size(), 3u) << broken;
    EXPECT_EQ(found[0].front(), '!') << broken;
    EXPECT_EQ(found[1], ping) << broken << " costs itself alone";
    EXPECT_EQ(found[2], ping) << broken;
  }
}

TEST(jsonrpc_test, gives_up_on_an_object_without_an_end) {
  std::string endless = "{\"a\":\"" + std::string(text_bytes_max, 'x');
  auto cut = scanner{}.cut(as_bytes(endless));
  ASSERT_TRUE(std::holds_alternative<bad_input>(cut));
  EXPECT_EQ(std::get<bad_input>(cut).error, errc::too_large);
  EXPECT_EQ(refused(endless + "\"}"), "jsonrpc: text too long");
}

TEST(jsonrpc_test, gives_up_on_endless_white_space) {
  scanner s;
  std::string spaces(text_bytes_max - 1, ' ');
  EXPECT_TRUE(std::holds_alternative<need_more>(s.cut(as_bytes(spaces))));
  spaces += ' ';
  EXPECT_TRUE(std::holds_alternative<bad_input>(s.cut(as_bytes(spaces))));
}

TEST(jsonrpc_test, refuses_deep_nesting) {
  auto nested = [](std::size_t n) {
    return "{\"method\":\"ping\",\"id\":\"1\",\"x\":" + std::string(n, '[')
           + std::string(n, ']') + "}";
  };
  EXPECT_EQ(refused(nested(json_depth_max - 1)), "");
  EXPECT_EQ(refused(nested(json_depth_max)), "jsonrpc: nested too deeply");
  EXPECT_EQ(refused(nested(100'000)), "jsonrpc: nested too deeply");
}

TEST(jsonrpc_test, was_refused_for_a_member_that_nobody_reads) {
  for (std::string odd : {R"("\ud83d")", "1e999", "\"\xff\"", "-1E-999"})
    EXPECT_EQ(refused(R"({"method":"ping","id":"1","x":)" + odd + "}"), "")
      << odd;
}

TEST(jsonrpc_test, refuses_what_is_not_json) {
  for (std::string text : {"{'a':1}", "{\"a\":01}", "{\"a\":1,}", "{\"a\" 1}"})
    EXPECT_NE(refused(text).find("invalid character near byte"),
              std::string::npos)
      << text;
}

TEST(jsonrpc_test, takes_defaults_for_what_a_connect_leaves_out) {
  auto read = decode(R"({"method":"connect","params":{"uid":"u1"},"id":"a"})");
  auto f = accepted<connect_frame>(read);
  EXPECT_EQ(f.version, 5);
  EXPECT_EQ(f.uid, "u1");
  EXPECT_EQ(f.token, "");
  EXPECT_EQ(read->id, "\"a\"");
}

TEST(jsonrpc_test, keeps_the_texts_of_a_frame_with_it) {
  request kept;
  {
    auto read = decode(R"({"method":"send","id":"1","params":{"channelId":)"
                       R"("g\u00e9","channelType":2,"payload":"aGk="}})",
                       fixed_number);
    ASSERT_TRUE(read);
    kept = *std::move(read);
  }
  auto f = std::get<send_frame>(kept.frame);
  EXPECT_EQ(f.channel_id, "g\xc3\xa9");
  EXPECT_EQ(f.payload, "hi");
  EXPECT_EQ(f.client_msg_no, "made");
}

TEST(jsonrpc_test, matches_names_in_any_case_and_skips_unknown_ones) {
  auto read = decode(R"({"Method":"send","ID":"1","x":{"params":1},"PARAMS":)"
                     R"({"ChannelID":"g","channelId2":7,"deep":[{"uid":1}],)"
                     R"("header":{"REDDOT":true,"uid":3}}})");
  auto f = accepted<send_frame>(read);
  EXPECT_EQ(f.channel_id, "g");
  EXPECT_TRUE(f.flags.red_dot);
}

TEST(jsonrpc_test, reads_names_in_snake_case_except_the_device_flag) {
  auto read = decode(R"({"method":"connect","id":"1","params":{)"
                     R"("device_id":"d","device_flag":1}})");
  EXPECT_EQ(accepted<connect_frame>(read).device_id, "d");
  EXPECT_EQ(accepted<connect_frame>(read).device_flag, 0);
  read = decode(R"({"method":"recvack","params":{"message_id":"7",)"
                R"("message_seq":3}})");
  EXPECT_EQ(accepted<recvack_frame>(read).message_id, 7);
  EXPECT_EQ(read->id, "");
}

TEST(jsonrpc_test, copies_an_object_as_the_payload_of_a_snake_case_send) {
  auto read = decode(
    R"({"method":"send","id":"1","params":{"payload":{ "a": [1.50,[],{},null],)"
    R"("topic":"\u00e9\":","payload":{"b":true},"a":false},"channel_id":"g",)"
    R"("header":{"red_dot":true},"client_msg_no":"n","channel_type":2}})");
  auto f = accepted<send_frame>(read);
  EXPECT_EQ(f.payload, R"({"a":[1.50,[],{},null],"topic":"é\":",)"
                       R"("payload":{"b":true},"a":false})");
  EXPECT_EQ(f.topic, "");
  EXPECT_EQ(f.channel_id, "g");
  EXPECT_EQ(f.channel_type, 2);
  EXPECT_EQ(f.client_msg_no, "n");
  EXPECT_TRUE(f.flags.red_dot);
  EXPECT_NE(refused(R"({"method":"send","id":"1","params":{"channel_id":"g",)"
                    R"("payload":{"a":[}}})"),
            "");
}

TEST(jsonrpc_test, responds_to_a_snake_case_send_in_the_same_style) {
  auto read = decode(R"({"method":"send","id":7,"params":{"channel_id":"g"}})");
  ASSERT_TRUE(read);
  sendack_frame f;
  f.message_id = 5;
  f.message_seq = 2;
  f.reason = 1;
  EXPECT_EQ(encoded(f, read->id),
            R"({"jsonrpc":"2.0","id":7,"result":{"messageId":"5",)"
            R"("messageSeq":2,"reasonCode":1,"message_id":"5",)"
            R"("message_seq":2}})");
  f.reason = 11;
  EXPECT_EQ(encoded(f, read->id),
            R"({"jsonrpc":"2.0","id":7,"error":{"code":11,)"
            R"("message":"send rejected: reasonCode 11"}})");
}

TEST(jsonrpc_test, takes_the_last_of_two_equal_names) {
  auto read = decode(R"({"method":"connect","id":"1","params":{"token":"t"},)"
                     R"("params":{"uid":"a","uid":"b"}})");
  auto f = accepted<connect_frame>(read);
  EXPECT_EQ(f.uid, "b");
  EXPECT_EQ(f.token, "");
}

TEST(jsonrpc_test, reads_a_message_id_that_is_no_number_as_zero) {
  for (auto* id : {"x", "", "1x", "99999999999999999999"}) {
    auto text = std::string{R"({"method":"recvack","params":{"messageId":")"}
                + id + R"("}})";
    EXPECT_EQ(accepted<recvack_frame>(decode(text)).message_id, 0) << id;
  }
}

TEST(jsonrpc_test, reads_both_methods_of_subscriptions_as_one_frame) {
  auto read = decode(R"({"method":"subscribe","id":"1","params":{"subNo":"s",)"
                     R"("channelId":"f","channelType":7,"param":"p"}})");
  auto f = accepted<sub_frame>(read);
  EXPECT_EQ(f.sub_no, "s");
  EXPECT_EQ(f.channel_id, "f");
  EXPECT_EQ(f.channel_type, 7);
  EXPECT_EQ(f.param, "p");
  EXPECT_EQ(f.action, sub_action::subscribe);
  read = decode(R"({"method":"unsubscribe","id":"2","params":{"channelId":)"
                R"("f","channelType":7}})");
  EXPECT_EQ(accepted<sub_frame>(read).action, sub_action::unsubscribe);
  EXPECT_EQ(refused(R"({"method":"subscribe","id":"1","params":)"
                    R"({"channelId":7}})"),
            "jsonrpc: failed to unmarshal field: subscribe params: json: "
            "cannot unmarshal number into Go struct field "
            "SubscribeParams.channelId of type string");
}

TEST(jsonrpc_test, writes_the_answer_to_a_subscription) {
  suback_frame f;
  f.sub_no = "s";
  f.channel_id = "f";
  f.channel_type = 7;
  f.action = 1;
  f.reason = 3;
  EXPECT_EQ(encoded(f, "\"9\""),
            R"({"jsonrpc":"2.0","id":"9","result":{"subNo":"s","channelId":)"
            R"("f","channelType":7,"action":1,"reasonCode":3}})");
}

TEST(jsonrpc_test, cuts_small_numbers_as_the_original_does) {
  auto read
    = decode(R"({"method":"connect","id":"1","params":{"version":261}})");
  EXPECT_EQ(accepted<connect_frame>(read).version, 5);
}

TEST(jsonrpc_test, refuses_a_device_flag_beyond_a_byte) {
  auto text = [](const std::string& flag) {
    return R"({"method":"connect","id":"1","params":{"deviceFlag":)" + flag
           + "}}";
  };
  EXPECT_EQ(refused(text("255")), "");
  for (auto* flag : {"256", "-1"})
    EXPECT_EQ(refused(text(flag)),
              "jsonrpc: failed to unmarshal field: connect params: json: "
              "cannot unmarshal number "
                + std::string{flag}
                + " into Go struct field ConnectParams.deviceFlag of type "
                  "jsonrpc.DeviceFlagEnum");
}

TEST(jsonrpc_test, answers_with_the_id_as_it_came) {
  for (std::string id : {"7", "-1", "1.5", "18446744073709551615", "\"7\"",
                         "\"\"", R"("a\"b")"}) {
    auto good = decode(R"({"method":"ping","id":)" + id + "}");
    ASSERT_TRUE(good) << id;
    EXPECT_EQ(encoded(pong_frame{}, good->id),
              R"({"jsonrpc":"2.0","id":)" + id + R"(,"result":{}})");
    auto bad = decode(R"({"method":"fly","id":)" + id + "}");
    ASSERT_FALSE(bad);
    EXPECT_EQ(bad.error().id, id);
  }
  for (auto* id : {"true", "[7]", "{}", "null"}) {
    auto bad = decode(std::string{R"({"method":"ping","id":)"} + id + "}");
    ASSERT_FALSE(bad) << id;
    EXPECT_EQ(bad.error().id, "");
  }
}

TEST(jsonrpc_test, names_the_first_member_of_a_wrong_type) {
  EXPECT_EQ(refused(R"({"method":"send","id":"1","params":{"payload":[],)"
                    R"("channelId":1}})"),
            "jsonrpc: failed to unmarshal field: send params: json: cannot "
            "unmarshal array into Go struct field SendParams.payload of type "
            "[]uint8");
  EXPECT_EQ(refused(R"({"method":"send","id":"1","params":{"channelType":1.5,)"
                    R"("payload":[]}})"),
            "jsonrpc: failed to unmarshal field: send params: json: cannot "
            "unmarshal number 1.5 into Go struct field SendParams.channelType "
            "of type int");
  EXPECT_EQ(refused(R"({"method":"recvack","params":{"messageSeq":-1}})"),
            "jsonrpc: failed to unmarshal field: recvack params: json: cannot "
            "unmarshal number -1 into Go struct field "
            "RecvAckParams.messageSeq of type uint32");
  EXPECT_EQ(refused(R"({"method":"connect","id":"1","params":[]})"),
            "jsonrpc: failed to unmarshal field: connect params: json: cannot "
            "unmarshal array into Go value of type jsonrpc.ConnectParams");
}

TEST(jsonrpc_test, does_not_mind_wrong_types_where_a_method_does_not_look) {
  EXPECT_EQ(refused(R"({"method":"connect","id":"1","params":{"payload":1}})"),
            "");
  EXPECT_EQ(refused(R"({"method":"ping","id":"1","params":{"uid":1}})"), "");
}

TEST(jsonrpc_test, refuses_what_is_no_call_of_a_client) {
  EXPECT_EQ(refused(R"({"jsonrpc":"1.0","method":"ping","id":"1"})"),
            "jsonrpc: invalid version: expected '2.0', got '1.0'");
  EXPECT_EQ(refused(R"({"method":"ping","id":null})"),
            "jsonrpc: invalid request format (missing id or method)");
  EXPECT_EQ(refused(R"({"method":"fly","id":"1"})"),
            "jsonrpc: unknown method: fly");
  EXPECT_EQ(refused(R"({"id":"1","result":{}})"),
            "unknown packet type: jsonrpc.GenericResponse");
  EXPECT_EQ(refused(R"({"method":"recvack"})"),
            "jsonrpc: missing params field: method recvack");
  EXPECT_EQ(refused(R"({"method":"disconnect","params":{}})"),
            "unknown packet type: jsonrpc.DisconnectNotification");
  for (auto* text : {"", "{}", "[]", "{\"a\":1]}", "{\"id\":\"1\"}", "{]}",
                     "{\"method\":\"ping\",\"id\":\"1\"} x", "\"{}\"", "{'a'}",
                     "{\"method\":\"\xff\",\"id\":\"1\"}"})
    EXPECT_NE(refused(text), "") << text;
}

TEST(jsonrpc_test, refuses_texts_that_no_frame_can_carry) {
  auto text = R"({"method":"connect","id":"1","params":{"uid":")"
              + std::string(limits::wire_string_bytes_max + 1, 'u') + "\"}}";
  EXPECT_EQ(refused(text),
            "jsonrpc: failed to unmarshal field: connect params: text too "
            "long: uid");
}

TEST(jsonrpc_test, answers_a_refusal_with_the_id_it_could_read) {
  byte_vector out;
  auto read = decode(R"({"method":"a\"b","id":"7"})");
  ASSERT_FALSE(read);
  encode_error(read.error(), out);
  EXPECT_EQ(as_text(out), R"({"jsonrpc":"2.0","id":"7","error":{"code":0,)"
                          R"("message":"jsonrpc: unknown method: a\"b"}})");
}

TEST(jsonrpc_test, makes_a_different_number_every_time) {
  auto a = random_number();
  EXPECT_EQ(a.size(), 32U);
  EXPECT_EQ(a.find_first_not_of("0123456789abcdef"), std::string::npos);
  EXPECT_NE(a, random_number());
}

TEST(jsonrpc_test, writes_all_members_of_a_recv) {
  recv_frame f;
  f.flags = flags_of(15);
  f.setting = 0xaa;
  f.msg_key = "k";
  f.from_uid = "a";
  f.channel_id = "g";
  f.channel_type = 2;
  f.expire = 9;
  f.client_msg_no = "c";
  f.stream_flag = 2;
  f.stream_no = "s";
  f.message_id = -1;
  f.message_seq = 4'294'967'295U;
  f.timestamp = -2;
  f.topic = "t";
  f.payload = "hi";
  EXPECT_EQ(
    encoded(f, "7"),
    R"({"jsonrpc":"2.0","method":"recv","params":{"header":{"noPersist":true,)"
    R"("redDot":true,"syncOnce":true,"dup":true},"setting":{"receipt":true,)"
    R"("signal":true,"stream":true,"topic":true},"msgKey":"k","expire":9,)"
    R"("messageId":"-1","messageSeq":4294967295,"clientMsgNo":"c",)"
    R"("streamNo":"s","streamId":"s","streamFlag":2,"timestamp":-2,)"
    R"("channelId":"g","channelType":2,"topic":"t","fromUid":"a",)"
    R"("payload":"aGk="}})");
}

TEST(jsonrpc_test, writes_any_bytes_as_good_json) {
  disconnect_frame f;
  f.reason_text = std::string_view{"\0\x1f\b\f\n\"\\<&>\x7f\xff\xc3\xa9"
                                   "\xe2\x80\xa8\xed\xa0\x80",
                                   20};
  EXPECT_EQ(encoded(f),
            "{\"jsonrpc\":\"2.0\",\"method\":\"disconnect\",\"params\":{"
            "\"reasonCode\":0,\"reason\":\"\\u0000\\u001f\\b\\f\\n\\\"\\\\"
            "\\u003c\\u0026\\u003e\x7f\\ufffd\xc3\xa9\\u2028\\ufffd\\ufffd"
            "\\ufffd\"}}");
}

TEST(jsonrpc_test, does_not_write_what_a_server_does_not_send) {
  byte_vector out;
  for (const frame& f : {frame{connect_frame{}}, frame{send_frame{}},
                         frame{ping_frame{}}, frame{sub_frame{}}})
    EXPECT_EQ(encode(f, "1", out), errc::unsupported);
  EXPECT_TRUE(out.empty());
}

TEST(json_text_test, knows_the_characters_of_utf_8) {
  EXPECT_EQ(utf8_size("a"), 1U);
  EXPECT_EQ(utf8_size("\xc2\x80"), 2U);
  EXPECT_EQ(utf8_size("\xef\xbf\xbf"), 3U);
  EXPECT_EQ(utf8_size("\xf4\x8f\xbf\xbf"), 4U);
  for (auto* bad : {"", "\x80", "\xc1\xbf", "\xc3", "\xe0\x9f\xbf", "\xe2\x80",
                    "\xed\xa0\x80", "\xf0\x8f\xbf\xbf", "\xf4\x90\x80\x80",
                    "\xf5\x80\x80\x80"})
    EXPECT_EQ(utf8_size(bad), 0U) << bad;
}

} // namespace jindou::wire::jsonrpc
