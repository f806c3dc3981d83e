#include "messages/chat/threads/card.hpp"

#include <gtest/gtest.h>

#include <string>

namespace jindou {

namespace {

std::string button_ids_in(const std::string& payload,
                          std::uint16_t flags = command::append_flags::once) {
  command::append_message x;
  x.flags = flags;
  x.payload = payload;
  const auto all = buttons_of(x);
  if (!all)
    return "no card";
  std::string res;
  for (const auto& one : *all)
    res += one.id + ' ';
  return res;
}

/// Returns a card with `n` times `entry`, and then the button "z".
std::string card_after(int n, const std::string& entry) {
  std::string res = R"({"buttons":[)";
  for (int i = 0; i < n; ++i)
    res += entry + ',';
  return res + R"({"id":"z","label":"Z"}],"type":1200})";
}

} // namespace

TEST(card_test, needs_the_type_a_list_and_the_back_end) {
  EXPECT_EQ(button_ids_in(R"({"type":1200,"buttons":[]})"), "");
  for (const auto* x :
       {R"({"type":1200})", R"({"type":1,"buttons":[]})",
        R"({"type":1200,"buttons":{}})", R"({"type":1200,"x":{"buttons":[]}})",
        R"({"buttons":[{"type":1200}]})"})
    EXPECT_EQ(button_ids_in(x), "no card") << x;
  EXPECT_EQ(button_ids_in(card_after(0, ""), 0), "no card");
}

TEST(card_test, leaves_out_links_and_invalid_buttons) {
  for (const auto* x :
       {"1", R"("a")", R"([{"id":"a","label":"A"}])", R"({"id":"a"})",
        R"({"id":"a","label":" "})", R"({"id":1,"label":"A"})",
        R"({"id":"a","label":["A"]})", R"({"id":"z","label":"A"})",
        R"({"id":"a","label":"A","url":"https://example.com"})"})
    EXPECT_EQ(button_ids_in(card_after(1, x)), "z ") << x;
}

TEST(card_test, counts_the_characters_of_a_label) {
  std::string entry = R"({"id":"a","label":")";
  for (int i = 0; i < 80; ++i)
    entry += "好";
  EXPECT_EQ(button_ids_in(card_after(1, entry + "\"}")), "a z ");
  EXPECT_EQ(button_ids_in(card_after(1, entry + "x\"}")), "z ");
}

TEST(card_test, takes_ten_buttons_of_the_first_hundred_entries) {
  const std::string link = R"({"label":"A","url":"https://example.com"})";
  EXPECT_EQ(button_ids_in(card_after(9, link)), "z ");
  EXPECT_EQ(button_ids_in(card_after(10, link)), "");
  EXPECT_EQ(button_ids_in(card_after(99, "null")), "z ");
  EXPECT_EQ(button_ids_in(card_after(100, "null")), "");
}

} // namespace jindou
