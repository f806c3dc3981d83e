#include "actors/http/api/json/json_body.hpp"
#include "messages/limits.hpp"

#include <gtest/gtest.h>

#include <string>

using namespace jindou;
using namespace jindou::actors::http;

namespace {

std::string repeated(std::string_view x, std::size_t n) {
  std::string out;
  for (std::size_t i = 0; i < n; ++i)
    out += x;
  return out;
}

/// Reads one field `a` of `body` and returns the fault, or nothing.
template <class F>
std::string fault_of(std::string_view body, F read) {
  json_fields fields{body};
  read(fields);
  return fields.error().text;
}

void read_number(json_fields& x) {
  x.number("a", 0, 255);
}

void read_name(json_fields& x) {
  x.name("a");
}

void read_names(json_fields& x) {
  x.names("a");
}

void read_bytes(json_fields& x) {
  x.bytes("a", 100);
}

} // namespace

TEST(json_body_test, reads_message_ids_as_numbers_and_as_strings) {
  json_fields x{R"({"n":7,"s":"9223372036854775807","l":["5",6,null]})"};
  EXPECT_EQ(x.id("n"), 7);
  EXPECT_EQ(x.id("s"), INT64_MAX);
  EXPECT_EQ(x.id("absent"), 0);
  EXPECT_EQ(x.ids("l"), (std::vector<std::int64_t>{5, 6, 0}));
  EXPECT_TRUE(x.good());
  for (const std::string id : {"", "-1", "1.5", "7x", "9223372036854775808"})
    EXPECT_NE(
      fault_of(R"({"a":")" + id + "\"}", [](json_fields& f) { f.id("a"); }), "")
      << id;
}

TEST(json_body_test, reads_fields_of_every_kind) {
  json_fields x{
    R"({"t":"text","n":7,"f":1,"g":2,"l":["a"," ","b",null],"p":"AQI=",)"
    R"("o":{"i":-3}})"};
  EXPECT_EQ(x.text("t", 10), "text");
  EXPECT_EQ(x.number("n", 0, 255), 7);
  EXPECT_TRUE(x.flag("f"));
  EXPECT_FALSE(x.flag("g"));
  EXPECT_EQ(x.names("l"), (std::vector<std::string>{"a", "b"}));
  EXPECT_EQ(x.bytes("p", 2), "\x01\x02");
  EXPECT_EQ(x.object("o").number("i", -10, 10), -3);
  EXPECT_EQ(x.object("none").number("i", -10, 10), 0);
  EXPECT_TRUE(x.good()) << x.error().text;
}

TEST(json_body_test, takes_names_of_fields_without_regard_to_case) {
  json_fields x{R"({"Uid":"b","CHANNEL_Id":"c"})"};
  EXPECT_EQ(x.name("uid"), "b");
  EXPECT_EQ(x.name("channel_id"), "c");
}

TEST(json_body_test, let_a_field_in_other_letter_case_win) {
  for (const auto* x :
       {R"({"a":"me","A":"ben"})", R"({"A":"","a":"me"})",
        R"({"a":"me","a":"ben","a":"me"})", R"({"a":"me","\u0041":7})"})
    EXPECT_TRUE(fault_of(x, read_name).starts_with("field a has two")) << x;
  EXPECT_NE(fault_of(R"({"a":["x"],"A":["x","y"]})", read_names), "");
  EXPECT_NE(fault_of(R"({"a":{"b":true},"A":{"b":false}})",
                     [](json_fields& x) { x.json("a", 99); }),
            "");
  EXPECT_NE(fault_of(R"({"l":[{"a":"me","A":"ben"}]})",
                     [](json_fields& x) { read_name(x.objects("l").front()); }),
            "");
}

TEST(json_body_test, accepts_repeated_fields_that_change_nothing) {
  json_fields x{R"({"a":"me","A":"me","a":null,"unread":1,"UNREAD":2,)"
                R"("p":{"k":1,"K":2},"P":null})"};
  EXPECT_EQ(x.name("a"), "me");
  EXPECT_EQ(x.json("p", 99), R"({"k":1,"K":2})");
  EXPECT_TRUE(x.good());
}

TEST(json_body_test, takes_null_for_absent) {
  json_fields x{R"({"a":null,"b":1,"B":null,"l":null,"o":null})"};
  EXPECT_EQ(x.name("a"), "");
  EXPECT_EQ(x.number("a", 1, 2), 0);
  EXPECT_EQ(x.number("b", 0, 2), 1);
  EXPECT_TRUE(x.names("l").empty());
  EXPECT_EQ(x.object("o").name("x"), "");
  EXPECT_TRUE(x.good());
  EXPECT_EQ(fault_of("null", read_number), "");
}

TEST(json_body_test, refuses_what_is_not_json) {
  for (auto body : {"", " ", "{", "{]", R"({"a":1)", "{'a':1}", R"({"a":01})",
                    R"({"a":1,})", "nul", "\xff", "{\"a\":\"\x01\"}", "[1",
                    "\"", "NaN", "// x\n1"})
    EXPECT_NE(fault_of(body, read_name), "") << body;
}

TEST(json_body_test, refuses_bodies_that_are_no_object) {
  for (auto body : {"[]", "1", R"("a")", "true"})
    EXPECT_NE(fault_of(body, read_name), "") << body;
}

TEST(json_body_test, was_refused_for_text_behind_the_body) {
  EXPECT_EQ(fault_of(R"({"a":1}x)", read_number), "");
  EXPECT_EQ(fault_of("{\"a\":1}\n{\"a\":\"2\"}", read_number), "");
}

TEST(json_body_test, was_refused_for_a_field_that_nobody_reads) {
  for (std::string odd : {R"("\ud83d")", "1e999", "-1E-999", "\"\xff\"",
                          "99999999999999999999999"})
    EXPECT_EQ(fault_of(R"({"b":)" + odd + R"(,"a":1})", read_number), "")
      << odd;
}

TEST(json_body_test, takes_what_is_no_character_for_a_replacement) {
  json_fields x{"{\"a\":\"x\\ud83d\",\"b\":\"\xff\"}"};
  EXPECT_EQ(x.name("a"), "x\xef\xbf\xbd");
  EXPECT_EQ(x.name("b"), "\xef\xbf\xbd");
}

TEST(json_body_test, passes_over_what_is_nested_deeply) {
  auto nested = [](std::size_t n) {
    return R"({"b":)" + repeated("[", n) + repeated("]", n) + R"(,"a":1})";
  };
  for (std::size_t n : {1, 14, 15, 16, 17, 9'999})
    EXPECT_EQ(fault_of(nested(n), read_number), "") << n;
  EXPECT_NE(fault_of(nested(10'000), read_number), "");
  EXPECT_NE(fault_of(repeated("[", 1'000'000), read_number), "");
  EXPECT_NE(fault_of(repeated(R"({"a":)", 1'000'000), read_number), "");
}

TEST(json_body_test, refuses_too_many_values) {
  EXPECT_TRUE(json_fields{"[" + repeated("1,", 249'998) + "1]"}.good());
  EXPECT_FALSE(json_fields{"[" + repeated("1,", 249'999) + "1]"}.good());
}

TEST(json_body_test, refuses_numbers_that_are_none_or_out_of_range) {
  for (auto value : {"\"1\"", "1.5", "1.0", "1e2", "true", "[]", "{}", "256",
                     "-1", "18446744073709551615", "9223372036854775808",
                     "99999999999999999999999"})
    EXPECT_NE(fault_of(R"({"a":)" + std::string{value} + "}", read_number), "")
      << value;
  for (auto value : {"0", "255", "-0"})
    EXPECT_EQ(fault_of(R"({"a":)" + std::string{value} + "}", read_number), "")
      << value;
}

TEST(json_body_test, refuses_names_that_cannot_be_stored) {
  auto body = [](std::string_view text) {
    return R"({"a":")" + std::string{text} + "\"}";
  };
  auto longest = repeated("x", limits::name_bytes_max);
  EXPECT_EQ(fault_of(body(longest), read_name), "");
  EXPECT_NE(fault_of(body(longest + "x"), read_name), "");
  EXPECT_NE(fault_of(body("a\\u0000b"), read_name), "");
  EXPECT_NE(fault_of(R"({"a":1})", read_name), "");
  EXPECT_NE(fault_of(R"({"a":["x"]})", read_name), "");
}

TEST(json_body_test, refuses_lists_with_anything_but_names) {
  for (auto list :
       {R"("x")", "1", "{}", "[1]", R"([["x"]])", R"(["a\u0000"])", "[true]"})
    EXPECT_NE(fault_of(R"({"a":)" + std::string{list} + "}", read_names), "")
      << list;
}

TEST(json_body_test, refuses_bytes_that_are_not_base64) {
  for (auto text : {"*", "A", "AAA", "AAAA=", "====", "AA=A", "AQI"})
    EXPECT_NE(fault_of(R"({"a":")" + std::string{text} + "\"}", read_bytes), "")
      << text;
  EXPECT_EQ(fault_of(R"({"a":"AQ\r\nI="})", read_bytes), "");
  EXPECT_NE(fault_of(R"({"a":")" + repeated("AAAA", 34) + "\"}", read_bytes),
            "");
}

TEST(json_body_test, keeps_the_first_fault) {
  json_fields x{R"({"a":"x","b":"y"})"};
  x.number("a", 0, 1);
  x.number("b", 0, 1);
  EXPECT_EQ(x.error().text, "field a must be a whole number");
  EXPECT_EQ(x.name("b"), "");
}

TEST(json_body_test, reads_a_boolean_as_a_flag_but_as_no_other_number) {
  json_fields x{R"({"a":true,"b":false})"};
  EXPECT_TRUE(x.flag("a"));
  EXPECT_EQ(x.optional_flag("b"), false);
  EXPECT_EQ(x.number("a", 0, 1), 1);
  EXPECT_TRUE(x.good());
  x.number("a", 0, 2);
  EXPECT_FALSE(x.good());
}

TEST(json_body_test, keeps_the_names_numbers_and_depth_of_a_payload) {
  const auto deep = std::string(40, '[') + std::string(40, ']');
  const auto payload = R"({"Id":18446744073709551617,"id":1.50e+3,"n":null,)"
                       R"("payload":{"t":"a\"é"},"e":{},"d":)"
                       + deep + R"(,"z":[true,false]})";
  const auto body = R"({"all":[{"PAYLOAD": )" + payload
                    + R"(},{"payload":{ "a" : [ 1 , 2 ] },"b":7}]})";
  json_fields x{body};
  auto all = x.objects("all");
  EXPECT_EQ(all.at(0).payload(payload.size()), payload);
  EXPECT_EQ(all.at(1).payload(99), R"({"a":[1,2]})");
  EXPECT_EQ(all.at(1).number("b", 0, 9), 7);
  EXPECT_EQ(all.at(0).payload(payload.size() - 1), "");
  EXPECT_EQ(x.error().text, "field payload is too long");
}

TEST(json_body_test, rejects_a_payload_of_another_kind_and_two_payloads) {
  for (const auto* body : {R"({"payload":[1]})", R"({"payload":1})",
                           R"({"payload":{"a":1},"payload":{"A":1}})"}) {
    json_fields x{body};
    x.payload(99);
    EXPECT_FALSE(x.good()) << body;
  }
}
