#include "messages/wire/strict_payload.hpp"

#include <gtest/gtest.h>

#include <initializer_list>
#include <string>

namespace jindou::wire {
namespace {

void expect_payloads(payload_check expected,
                     std::initializer_list<std::string_view> payloads,
                     std::string_view commands = "typing") {
  for (auto x : payloads)
    EXPECT_EQ(check_payload(x, commands), expected) << x.substr(0, 200);
}

/// Returns a payload that has `levels` levels, including the outermost object.
std::string nested_payload(std::size_t levels) {
  return R"({"type":1,"x":)" + std::string(levels - 1, '[')
         + std::string(levels - 1, ']') + "}";
}

TEST(strict_payload_test, accepts_ordinary_payloads) {
  expect_payloads(
    payload_check::good,
    {R"({"type":1,"content":"hi"})", R"({"type":0})", R"({"type":65535})",
     " {\"content\" : \"你好 😀\",\r\n\t\"type\" : 1 }\n",
     R"({"\u0074ype":1,"":null,"a":true,"b":-1.5e300})",
     R"({"type":1,"content":"half of an emoji: \ud83d, \u0000"})",
     R"({"type":1,"cmd":"messageEerase"})",
     R"({"reply":{"type":99,"a":1},"type":1,"a":[{"a":1},{"a":2}]})"});
}

TEST(strict_payload_test, rejects_all_but_one_strict_json_object) {
  using namespace std::string_view_literals;
  expect_payloads(payload_check::malformed, {"",
                                             " ",
                                             "hello",
                                             "1",
                                             "null",
                                             "true",
                                             R"("text")",
                                             R"([{"type":1}])",
                                             R"({"type":1)",
                                             R"({"type":1,})",
                                             "{type:99}",
                                             "{'type':99}",
                                             R"({"type"=99})",
                                             R"({"type":1;"cmd":"x"})",
                                             R"({"type":0x63})",
                                             R"({"type":099})",
                                             R"({"type":+99})",
                                             R"({"type":1/*,"type":99*/})",
                                             R"({"type":1}{"type":99})",
                                             R"({"type":1} x)",
                                             "{\"type\":1}\0"sv,
                                             "\xef\xbb\xbf{\"type\":1}",
                                             "{\"type\":1,\"a\":\"\n\"}",
                                             R"({"type":1,"t\ype":99})"});
}

TEST(strict_payload_test, rejects_invalid_utf8) {
  expect_payloads(
    payload_check::malformed,
    {"{\"type\":1,\"ty\xffpe\":99}", "{\"type\":1,\"\xc1\xb4ype\":99}",
     "{\"type\":1,\"a\":\"\xed\xa0\x80\"}", "{\"type\":1,\"a\":\"\xe4\xbd\"}"});
}

TEST(strict_payload_test, rejects_a_key_that_comes_twice_in_any_spelling) {
  expect_payloads(
    payload_check::ambiguous_key,
    {R"({"type":1,"type":99})", R"({"type":99,"a":{},"type":1})",
     R"({"type":1,"type":1})", R"({"type":1,"\u0074yp\u0065":99})",
     R"({"type":99,"cmd":"messageEerase","cmd":"typing"})",
     R"({"type":1,"a":[{"b":1,"c":{},"b":2}]})", R"({"type":1,"/":1,"\/":2})",
     R"({"type":1,"😀":1,"\ud83d\ude00":2})", R"({"type":1,"type\u0000":99})",
     R"({"type":1,"\ufefftype":99})"});
}

TEST(strict_payload_test, rejects_a_type_that_is_no_plain_small_integer) {
  expect_payloads(payload_check::bad_type,
                  {"{}", R"({"Type":1})", R"({"a":{"type":1}})"});
  for (const std::string x :
       {R"("99")", R"("1")", "99.0", "99.5", "9.9e1", "1e2", "-0", "-1",
        "65536", "65635", "4294967395", "18446744073709551715", "null", "true",
        "[1]", R"({"type":1})"})
    expect_payloads(payload_check::bad_type, {R"({"type":)" + x + "}"});
}

TEST(strict_payload_test, accepts_only_listed_commands) {
  const std::string_view list = " typing,,\twatch me ,";
  expect_payloads(payload_check::good,
                  {R"({"type":99,"cmd":"typing","param":{"cmd":"other"}})",
                   R"({"cmd":"watch me","type":99})",
                   R"({"type":99,"cmd":"typin\u0067"})"},
                  list);
  expect_payloads(payload_check::forbidden_command,
                  {R"({"type":99})", R"({"type":99,"param":{"cmd":"typing"}})"},
                  list);
  for (const std::string x :
       {R"("messageEerase")", R"("")", R"("typin")", R"("Typing")",
        R"(" typing")", R"("typing,")", R"(["typing"])", "null", "1"})
    expect_payloads(payload_check::forbidden_command,
                    {R"({"type":99,"cmd":)" + x + "}"}, list);
  expect_payloads(payload_check::forbidden_command,
                  {R"({"type":99,"cmd":"typing"})", R"({"type":99,"cmd":""})"},
                  "");
}

TEST(strict_payload_test, limits_the_depth) {
  expect_payloads(payload_check::good, {nested_payload(payload_depth_max)});
  expect_payloads(
    payload_check::too_deep,
    {nested_payload(payload_depth_max + 1), nested_payload(300'000)});
}

// A comparison of each key with each other one would take minutes here.
TEST(strict_payload_test, finds_one_duplicate_among_many_keys) {
  std::string text = R"({"type":1)";
  for (int i = 0; i < 70'000; ++i)
    text += ",\"" + std::to_string(i) + "\":0";
  expect_payloads(payload_check::good, {text + "}"});
  expect_payloads(payload_check::ambiguous_key, {text + R"(,"35000":0})"});
}

} // namespace
} // namespace jindou::wire
