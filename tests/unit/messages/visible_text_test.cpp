#include "messages/text/visible_text.hpp"

#include <gtest/gtest.h>

using namespace jindou;

TEST(visible_text_test, leaves_texts_of_all_languages_as_they_are) {
  for (auto text : {"", "plain", "悟空 é שלום مرحبا", "\xf0\x9f\x90\x92 \"\\"})
    EXPECT_EQ(visible(text), text);
}

TEST(visible_text_test, escapes_what_terminals_obey) {
  EXPECT_EQ(visible("\x1b[2J\x7f\x08"), "\\u001b[2J\\u007f\\u0008");
  EXPECT_EQ(visible("\xc2\x9b"
                    "31m"),
            // U+009B starts a terminal escape sequence by itself.
            "\\u009b31m");
}

TEST(visible_text_test, keeps_a_text_on_one_line) {
  EXPECT_EQ(visible("a\nb\r\tc\xc2\x85\xe2\x80\xa8\xe2\x80\xa9"),
            "a\\nb\\r\\tc\\u0085\\u2028\\u2029");
}

TEST(visible_text_test, lets_no_mark_turn_the_letters_around) {
  EXPECT_EQ(visible("\u202egnp.exe\u202c"), "\\u202egnp.exe\\u202c");
  EXPECT_EQ(visible("\u061c\u200e\u200f\u2066\u2069"),
            "\\u061c\\u200e\\u200f\\u2066\\u2069");
}

TEST(visible_text_test, removes_controls_but_not_what_names_need) {
  EXPECT_EQ(without_controls("a\n\x7f\u0085\u2028\u202eb\u202c"), "ab");
  EXPECT_FALSE(has_controls("\u200f\u05d0 \u200c\u200d\U0001f44d"));
}

TEST(visible_text_test, replaces_what_is_no_utf8) {
  EXPECT_EQ(visible("a\x9bz\xe2\x80"), "a\uFFFDz\uFFFD\uFFFD");
}

TEST(visible_text_test, leaves_json_what_it_is) {
  std::string out;
  append_visible(out, "say \"\u009b\" \\ \n", line_kind::json);
  EXPECT_EQ(out, R"(say \"\u009b\" \\ \n)");
  // NOLINTNEXTLINE(misc-misleading-bidirectional): that is what is tested
  EXPECT_EQ(visible("{\"from\":\"\u202e\"}"), R"({"from":"\u202e"})");
}
