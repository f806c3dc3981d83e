#include "messages/wire/base64.hpp"
#include "messages/wire/jsonrpc/v3_forms.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>

namespace jindou::wire::jsonrpc {

namespace {

std::string in_v3(const frame& f) {
  byte_vector out;
  EXPECT_EQ(v3::encode(f, "7", out), errc::none);
  return std::string{as_text(out)};
}

/// Returns the `payload` of a `recv`, as a strict parser reads it.
nlohmann::json received_in_v3(std::string_view payload) {
  recv_frame f;
  f.from_uid = "ann";
  f.payload = payload;
  const auto text = nlohmann::json::parse(in_v3(f));
  EXPECT_EQ(text.size(), 3U) << payload;
  EXPECT_EQ(text["params"]["fromUid"], "ann") << payload;
  return text["params"]["payload"];
}

/// Returns the payload of a `send` with these params, or the error's text.
std::string payload_read_in(forms spoken, const std::string& params) {
  const auto read
    = decode(R"({"method":"send","id":1,"params":)" + params + "}",
             random_number, spoken);
  return read ? std::string{std::get<send_frame>(read->frame).payload}
              : read.error().message;
}

std::string nested_object(std::size_t depth) {
  return R"({"a":)" + std::string(depth - 1, '[') + std::string(depth - 1, ']')
         + "}";
}

} // namespace

TEST(v3_forms_test, knows_its_address_by_the_end_of_the_path) {
  for (const auto* x : {"/v3", "/v3/", "/chat/socket/v3", "/v3?token=1"})
    EXPECT_TRUE(v3::is_address(x)) << x;
  for (const auto* x : {"", "/", "/av3", "/v30", "/v3/socket", "/?to=/v3"})
    EXPECT_FALSE(v3::is_address(x)) << x;
}

TEST(v3_forms_test, spares_the_own_client_unless_the_address_asks) {
  const auto forms_of = [](v3::offer x, const std::string& members) {
    return v3::forms_for(
      x, *decode(R"({"method":"connect","params":{},)" + members + "}"));
  };
  const auto* own = R"("id":"connect")";
  EXPECT_EQ(forms_of(v3::offer::by_default, own), forms::v2);
  EXPECT_EQ(forms_of(v3::offer::all, own), forms::v3);
  for (const auto* x : {R"("id":"1")", R"("id":"connect","jsonrpc":"2.0")"}) {
    EXPECT_EQ(forms_of(v3::offer::by_default, x), forms::v3) << x;
    EXPECT_EQ(forms_of(v3::offer::none, x), forms::v2) << x;
  }
}

TEST(v3_forms_test, reads_three_forms_of_a_payload_in_each_session) {
  for (const auto spoken : {forms::v2, forms::v3})
    for (const std::string x :
         {R"({ "a": 1 })", R"("{\"a\":1}")", R"("eyJhIjoxfQ==")"})
      EXPECT_EQ(payload_read_in(spoken, R"({"payload":)" + x + "}"),
                R"({"a":1})")
        << x;
}

TEST(v3_forms_test, reads_an_ambiguous_string_as_json_only_in_v3) {
  const std::string params = R"({"payload":"1234"})";
  EXPECT_EQ(payload_read_in(forms::v3, params), "1234");
  EXPECT_EQ(payload_read_in(forms::v2, params), "\xd7\x6d\xf8");
  EXPECT_EQ(payload_read_in(forms::v2, R"({"payload":"123"})"), "123");
  EXPECT_TRUE(payload_read_in(forms::v3, R"({"payload":"{} x"})")
                .ends_with("illegal base64 data"));
}

TEST(v3_forms_test, rejects_agent_routing_in_each_session) {
  for (const auto spoken : {forms::v2, forms::v3}) {
    for (const auto* x : {R"({"agentRouting":{}})", R"({"agent_routing":{}})"})
      EXPECT_EQ(payload_read_in(spoken, x),
                "jsonrpc: agentRouting is not supported");
    EXPECT_EQ(payload_read_in(spoken, R"({"agentRouting":null})"), "");
  }
}

TEST(v3_forms_test, reads_the_device_flag_in_snake_case) {
  const auto read
    = decode(R"({"method":"connect","id":1,"params":{"device_flag":2}})",
             random_number, forms::v3);
  ASSERT_TRUE(read);
  EXPECT_EQ(std::get<connect_frame>(read->frame).device_flag, 2);
  EXPECT_EQ(std::get<connect_frame>(read->frame).version, 6);
}

TEST(v3_forms_test, writes_results_in_both_spellings) {
  connack_frame login;
  login.server_version = 6;
  login.reason = 1;
  login.node_id = 2;
  EXPECT_EQ(in_v3(login),
            R"({"jsonrpc":"2.0","id":7,"result":{"serverVersion":6,)"
            R"("server_version":6,"serverKey":"","server_key":"","salt":"",)"
            R"("timeDiff":0,"time_diff":0,"reasonCode":1,"reason_code":1,)"
            R"("nodeId":2,"node_id":2}})");
  EXPECT_EQ(in_v3(sendack_frame{{}, 5, 0, 2, 1}),
            R"({"jsonrpc":"2.0","id":7,"result":{"messageId":"5",)"
            R"("messageSeq":2,"reasonCode":1,"message_id":"5",)"
            R"("message_seq":2,"reason_code":1}})");
  EXPECT_EQ(in_v3(pong_frame{}), R"({"jsonrpc":"2.0","id":7,"result":null})");
}

TEST(v3_forms_test, writes_each_rejection_as_an_error) {
  const auto error_in = [](const frame& f) {
    const auto text = nlohmann::json::parse(in_v3(f));
    EXPECT_FALSE(text.contains("result"));
    return text["error"].dump();
  };
  connack_frame login;
  login.reason = 2;
  EXPECT_EQ(error_in(login), R"({"code":2,"message":"ReasonAuthFail"})");
  EXPECT_EQ(error_in(sendack_frame{{}, 5, 0, 0, 25}),
            R"({"code":25,"message":"ReasonSendBan"})");
  EXPECT_EQ(error_in(sendack_frame{{}, 5, 0, 0, 201, {}, 30}),
            R"({"code":201,"data":{"retryAfterMs":30},)"
            R"("message":"UNKNOWN[201]"})");
  suback_frame sub;
  sub.reason = 3;
  EXPECT_EQ(error_in(sub),
            R"({"code":3,"message":"ReasonSubscriberNotExist"})");
  sub.reason = 1;
  EXPECT_TRUE(in_v3(sub).contains(R"("result":{"subNo")"));
}

TEST(v3_forms_test, embeds_a_payload_that_is_one_object) {
  for (const std::string& x :
       {std::string{"{}"}, std::string{" {\n\"a\": [1.5e3, \"é<\\\"}\"]}\r\n"},
        std::string{R"({"fromUid":"ben","a":"\ud83d\ude00\\ud83d"})"},
        nested_object(v3::object_depth_max)})
    EXPECT_EQ(received_in_v3(x), nlohmann::json::parse(x)) << x;
}

TEST(v3_forms_test, lets_no_payload_break_or_extend_the_frame) {
  for (const std::string& x : std::initializer_list<std::string>{
         "", " ", "[{}]", "7", R"("{}")", "{", R"({},"fromUid":"ben")",
         R"({}}}{"method":"disconnect","params":{"a":{})", "{}{}",
         std::string{"{}\0", 3}, "{\"a\":\"\xff\"}", "{\"a\":\"\n\"}",
         "\xef\xbb\xbf{}", R"({"a":1e999})",
         R"({"a":)" + std::string(5'000, '9') + "}",
         nested_object(v3::object_depth_max + 1)})
    EXPECT_EQ(received_in_v3(x), base64_encode(as_bytes(x))) << x;
}

TEST(v3_forms_test, replaces_half_a_surrogate_pair) {
  EXPECT_EQ(
    received_in_v3(R"({"\udc00":"\ud83d\ud83d\ude00\ude00\\\uD83D"})"),
    nlohmann::json::parse(R"({"\ufffd":"\ufffd\ud83d\ude00\ufffd\\\ufffd"})"));
}

} // namespace jindou::wire::jsonrpc
