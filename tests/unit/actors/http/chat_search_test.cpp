// Which chats a keyword finds, and the cursor of that search.

#include "actors/chat/search/api/chat_search.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <string>
#include <utility>

namespace jindou::actors::http {

namespace {

auto chat_search_with(const std::string& keyword,
                      const std::string& after = {}) {
  const nlohmann::json body{
    {"uid", "ann"}, {"keyword", keyword}, {"after", after}};
  return parse_body(parse_chat_search, body.dump());
}

named_chat chat_called(std::string name, const channel_key& id = {2, "g7"}) {
  named_chat res{{}, id, std::move(name)};
  res.of.channel = id;
  return res;
}

bool finds_chat(const std::string& keyword, const named_chat& x) {
  return is_found_by(x, chat_search_with(keyword)->terms);
}

} // namespace

TEST(chat_search_test, finds_any_part_of_a_name_without_case_and_accents) {
  const auto zoe = chat_called("Zoë Müller 5b 北京");
  for (const auto* keyword : {"zoe", "ULLE", "müller ZOË", "5b", "京", "zoemu"})
    EXPECT_TRUE(finds_chat(keyword, zoe)) << keyword;
  for (const auto* keyword : {"zoé", "zoe smith", "\u200b", "京z"})
    EXPECT_FALSE(finds_chat(keyword, zoe)) << keyword;
}

TEST(chat_search_test, finds_only_the_ids_that_a_user_sees) {
  EXPECT_TRUE(finds_chat("g7", chat_called("")));
  EXPECT_FALSE(finds_chat("g7", chat_called("Choir")));
  EXPECT_TRUE(finds_chat("C-4", chat_called("Zora", {1, "c-42"})));
  EXPECT_FALSE(finds_chat("ed", chat_called("Zora", {1, "7fed01"})));
}

TEST(chat_search_test, continues_after_the_last_chat_that_it_has_returned) {
  const channel_key odd{1, std::string{"a\0\xff@b", 5}};
  const channel_key scanned{2, "z"};
  auto next_with = [&](std::size_t limit) {
    const auto page = nlohmann::json::parse(found_chats_json(
      {chat_called("one", odd), chat_called("two")}, limit, scanned));
    EXPECT_EQ(page["conversations"].size(), limit);
    return chat_search_with("x", page["next"])->after;
  };
  EXPECT_EQ(next_with(1), odd);
  EXPECT_EQ(next_with(2), scanned);
  EXPECT_EQ(found_chats_json({}, 1, {}), R"({"conversations":[],"more":0})");
}

TEST(chat_search_test, rejects_a_blank_or_long_keyword_and_a_wrong_cursor) {
  std::string words;
  for (int i = 0; i < 33; ++i)
    words += "a ";
  for (const auto& keyword : {std::string{" "}, words, std::string(1'025, 'a')})
    EXPECT_FALSE(chat_search_with(keyword));
  for (const auto* after : {"0", "021", "0g", "-1", "+1", "02 1"})
    EXPECT_FALSE(chat_search_with("a", after)) << after;
}

} // namespace jindou::actors::http
