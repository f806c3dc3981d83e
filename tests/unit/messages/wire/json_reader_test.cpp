#include "messages/wire/json/json_reader.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou::wire {

namespace {

using verdict = json_extent::verdict;

/// A listener that records every parser callback as text.
class writer final : public json_listener {
public:
  bool null() override {
    return add("null");
  }

  bool truth(bool x) override {
    return add(x ? "true" : "false");
  }

  bool number(std::string_view digits) override {
    return add(digits);
  }

  bool text(std::string_view x) override {
    return add("'" + std::string{x} + "'");
  }

  bool begin_object() override {
    return add("{");
  }

  bool name(std::string_view x) override {
    return add(std::string{x} + ":");
  }

  bool begin_array() override {
    return add("[");
  }

  bool end() override {
    return add("end");
  }

  std::string heard;
  std::string stop_at = "nothing";

private:
  bool add(std::string_view x) {
    heard += heard.empty() ? "" : " ";
    heard += x;
    return x != stop_at;
  }
};

std::string heard(std::string_view text) {
  writer to;
  auto read = read_json(text, to);
  return read.is == verdict::good ? to.heard : "no JSON";
}

std::string repeated(std::string_view x, std::size_t n) {
  std::string res;
  while (n-- > 0)
    res += x;
  return res;
}

} // namespace

TEST(json_reader_test, says_what_a_text_says) {
  EXPECT_EQ(heard(R"( {"a" : [ 1 , "x",null, {} ,[]],"b":true , "c":false} )"),
            "{ a: [ 1 'x' null { end [ end end b: true c: false end");
  EXPECT_EQ(heard(R"("x")"), "'x'");
  EXPECT_EQ(heard("0"), "0");
}

TEST(json_reader_test, passes_numbers_on_as_they_are_written) {
  for (std::string number : {"-0", "10", "1.50", "1e999", "-1E-999", "2e+7",
                             "123456789012345678901234567890"})
    EXPECT_EQ(heard("[" + number + "]"), "[ " + number + " end");
  for (auto* none : {"01", "-", "1.", ".5", "1e", "+1", "0x1", "1e+", "NaN"})
    EXPECT_EQ(heard("[" + std::string{none} + "]"), "no JSON") << none;
}

TEST(json_reader_test, reads_escapes) {
  EXPECT_EQ(heard(R"("a\"\\\/\b\f\n\r\tz")"), "'a\"\\/\b\f\n\r\tz'");
  EXPECT_EQ(heard(R"("\u0041\u00e9\u20AC\ud83d\uDE00")"),
            "'A\u00e9\u20ac\U0001f600'");
  for (auto* wrong : {R"("\x")", R"("\u12")", R"("\u12g4")", R"("\)", R"("\u)"})
    EXPECT_EQ(heard(wrong), "no JSON") << wrong;
}

TEST(json_reader_test, replaces_what_is_no_character) {
  EXPECT_EQ(heard(R"("\ud83d")"), "'\ufffd'");
  EXPECT_EQ(heard(R"("\ude00x")"), "'\ufffdx'");
  EXPECT_EQ(heard(R"("\ud83d\u0041")"), "'\ufffdA'");
  EXPECT_EQ(heard(R"("\ud83d\ud83d\ude00")"), "'\ufffd\U0001f600'");
  EXPECT_EQ(heard("\"\xff\xc3\xa9\xe2\x82\""), "'\ufffd\u00e9\ufffd\ufffd'");
}

TEST(json_reader_test, refuses_what_is_not_json) {
  for (auto* text : {"",           " ",
                     "{",          "[",
                     "{]",         "[}",
                     "[1,]",       "[,1]",
                     "[1 2]",      "{,}",
                     "{\"a\"}",    "{\"a\":}",
                     "{\"a\":1,}", R"({"a":1 "b":2})",
                     "{a:1}",      "{1:1}",
                     "nul",        "tru",
                     "'x'",        "\"",
                     "\"\n\"",     "]",
                     "//"})
    EXPECT_EQ(heard(text), "no JSON") << text;
}

TEST(json_reader_test, looks_at_nothing_behind_the_value) {
  writer to;
  auto read = read_json(" {\"a\":1}}x", to);
  EXPECT_EQ(read.is, verdict::good);
  EXPECT_EQ(read.at, 8u);
}

TEST(json_reader_test, says_where_a_text_is_wrong) {
  writer to;
  EXPECT_EQ(read_json("{\"a\":x}", to).at, 5u);
}

TEST(json_reader_test, goes_as_deep_as_go) {
  auto nested
    = [](std::size_t n) { return repeated("[", n) + repeated("]", n); };
  writer to;
  EXPECT_EQ(read_json(nested(json_depth_max), to).is, verdict::good);
  EXPECT_EQ(read_json(nested(json_depth_max + 1), to).is, verdict::too_deep);
}

TEST(json_reader_test, ends_when_the_listener_has_heard_enough) {
  writer to;
  to.stop_at = "b:";
  auto read = read_json(R"({"a":1,"b":2})", to);
  EXPECT_EQ(read.is, verdict::stopped);
  EXPECT_EQ(to.heard, "{ a: 1 b:");
}

} // namespace jindou::wire
