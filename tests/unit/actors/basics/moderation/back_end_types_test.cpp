#include "actors/basics/moderation/back_end_types.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>

using namespace jindou;

namespace {

errc verdict_on_type(std::string_view payload) {
  option_values config;
  config.client_api.addr = "127.0.0.1:5002";
  return moderation::check_back_end_types(config, payload, "typing");
}

} // namespace

TEST(back_end_types_test, rejects_each_spelling_of_a_command) {
  for (const auto* x : {
         R"({"type":99,"cmd":"erase"})",
         R"({"type":99})",
         R"( {"cmd":"erase", "type" : 99} rest)",
         R"({"type":"99"})",
         R"({"type":"\t+99d"})",
         R"({"type":"\u00399"})",
         R"({"type":99.5})",
         R"({"type":9.9e1})",
         R"({"type":4294967395})",
         R"({"\u0074ype":99})",
         R"({"type":1,"type":99})",
         R"({"type":99,"type":1})",
         R"({"type":99,"cmd":"erase","cmd":"typing"})",
         R"({"a":{"b":[1]},"type":99})",
         "\xef\xbb\xbf{\"type\":99}",
         "{\"ty\xffpe\":99}",
         R"({type=0x63;cmd=>erase})",
         R"({'type':0143})",
         R"({"t\ype":99})",
         R"({"\u+074ype":99})",
         R"(/* a */ {"type":99})",
         "{type /* \\u002a/ 1 */ : # 1\n 99}",
       })
    EXPECT_EQ(verdict_on_type(x), errc::forbidden_payload) << x;
}

TEST(back_end_types_test, rejects_cards_and_status_lines) {
  for (const auto* x : {R"({"type":1200})", R"({"type":1.1e3})", "{type:1100}"})
    EXPECT_EQ(verdict_on_type(x), errc::reserved_type) << x;
  EXPECT_EQ(moderation::check_back_end_types({}, R"({"type":1200})", ""),
            errc::none);
}

TEST(back_end_types_test, passes_commands_but_no_cards_with_the_rules_of_v3) {
  option_values config;
  config.client_api.addr = "127.0.0.1:5002";
  config.node.v3_rules = true;
  const auto verdict = [&config](std::string_view payload) {
    return moderation::check_back_end_types(config, payload, "");
  };
  EXPECT_EQ(verdict(R"({"type":99,"cmd":"ring"})"), errc::none);
  EXPECT_EQ(verdict(R"({"type":99,"type":1200})"), errc::reserved_type);
}

TEST(back_end_types_test, passes_all_other_payloads) {
  for (const auto* x : {
         "",
         "type: 99",
         "# type: 99",
         R"([{"type":99}])",
         R"({"type":99,"cmd":"typing"})",
         R"({"type":99,"cmd":"markRead"})",
         R"({"type":1,"content":"{\"type\":99} and type // 1"})",
         R"({"type":1,"reply":{"payload":{"type":1200}}})",
         R"({"type":"note","data":{"type":99}})",
         R"({"type":{"a":99}})",
         R"({"type":990,"subtype":99})",
         R"({type:1,content:'99'})",
         R"({"type\)",
         R"({"type\u)",
       })
    EXPECT_EQ(verdict_on_type(x), errc::none) << x;
}

TEST(back_end_types_test, passes_random_bytes_after_a_brace) {
  std::minstd_rand random{1};
  for (int i = 0; i < 1'000; ++i) {
    std::string payload = "{";
    while (payload.size() < 300)
      payload.push_back(static_cast<char>(random()));
    ASSERT_EQ(verdict_on_type(payload), errc::none) << i;
  }
}
