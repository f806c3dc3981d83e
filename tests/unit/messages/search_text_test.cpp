#include "messages/chat/search/search_payload.hpp"
#include "messages/chat/search/search_text.hpp"

#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace jindou::search {

namespace {

bool finds(std::string_view keyword, std::string_view text) {
  return has_terms(searchable(text), terms_of(keyword));
}

std::string marked(std::string_view keyword, std::string_view text) {
  return highlighted(text, terms_of(keyword));
}

std::string times(std::size_t n, std::string_view text) {
  std::string res;
  while (n-- > 0)
    res += text;
  return res;
}

stream_state stream_with(std::string key, stream_status status,
                         std::string_view text) {
  stream_state res;
  res.key = std::move(key);
  res.status = status;
  res.text.assign(as_bytes(text).begin(), as_bytes(text).end());
  return res;
}

} // namespace

TEST(search_text_test, finds_every_part_of_a_chinese_text) {
  const std::string text = "明天下午在北京大学开会，请准时。";
  for (std::size_t at = 0; at < text.size(); at += 3)
    for (std::size_t size = 3; at + size <= text.size(); size += 3)
      EXPECT_TRUE(finds(text.substr(at, size), text)) << at << ' ' << size;
  EXPECT_FALSE(finds("北大", text));
  EXPECT_TRUE(finds("3个", "买了123个苹果"));
}

TEST(search_text_test, finds_words_by_their_beginning_in_any_case) {
  EXPECT_TRUE(finds("WOR", "Hello, world"));
  EXPECT_FALSE(finds("orld", "Hello, world"));
  EXPECT_TRUE(finds("iph", "我的iPhone坏了"));
  EXPECT_TRUE(finds("的iphone坏", "我的iPhone坏了"));
  EXPECT_TRUE(finds("éco", "L'ÉCOLE"));
  EXPECT_FALSE(finds("cole", "L'ÉCOLE"));
  EXPECT_TRUE(finds("ŁÓDŹ", "łódź"));
  EXPECT_TRUE(finds("VIỆT", "Tiếng việt"));
  EXPECT_TRUE(finds("ёлк ПРИВ", "Привет, Ёлка"));
  EXPECT_TRUE(finds("ΟΔΌΣ", "οδός"));
  EXPECT_TRUE(finds("abc12", "ＡＢＣ１２"));
}

TEST(search_text_test, finds_other_spellings_in_both_directions) {
  const std::pair<const char*, const char*> same[]{
    {"don't", "don’t"},
    {"résumé", "re\u0301sume\u0301"},
    {"hợp", "ho\u0323\u031bp"},
    {"новый", "новыи\u0306"},
    {"회의", "\u1112\u116c\u110b\u1174"},
    {"ガイド", "カ\u3099イト\u3099"},
    {"ガイド", "ｶﾞｲﾄﾞ"},
    {"straße", "STRASSE"},
    {"ёлка", "ЕЛКА"},
    {"οδός", "ΟΔΟΣ"},
    {"كَتَبَ", "كتب"},
    {"أحمد", "احمد"},
    {"کتابی", "كتابي"},
    {"ﬁle", "FILE"},
  };
  for (const auto& [one, other] : same) {
    EXPECT_TRUE(finds(one, other)) << one;
    EXPECT_EQ(marked(other, one).substr(0, 6), "<mark>") << one;
    EXPECT_TRUE(marked(one, other).ends_with("</mark>")) << one;
  }
}

TEST(search_text_test, finds_accents_without_them_but_not_the_reverse) {
  const std::pair<std::string, std::string> all[]{
    {"resume", "Résumé"},     {"resume", "re\u0301sume\u0301"},
    {"l'ecole", "L’ÉCOLE"},   {"duong", "Đường"},
    {"lodz", "ŁÓDŹ"},         {"coeur", "cœur"},
    {"sorn", "Sǿrn"},         {"oko", "ọ̀kọ̀"},
    {"замок", "за\u0301мок"}, {"שלום", "שָׁלוֹם"},
  };
  for (const auto& [plain, accented] : all) {
    EXPECT_TRUE(finds(plain, accented) && finds(accented, accented)) << plain;
    EXPECT_FALSE(finds(accented, plain)) << plain;
    EXPECT_EQ(marked(plain, "à " + accented + "!"),
              "à <mark>" + accented + "</mark>!");
  }
  EXPECT_FALSE(finds("côte", "coté côté"));
  EXPECT_FALSE(finds("sume", "résumé"));
  EXPECT_FALSE(finds("1é.1e", "1é."));
  EXPECT_EQ(marked("côte the", "coté côte thé"),
            "coté <mark>côte</mark> <mark>thé</mark>");
}

TEST(search_text_test, keeps_the_marks_that_make_another_letter) {
  const std::pair<std::string, std::string> all[]{
    {"мои", "мой"}, {"іж", "їж"},           {"カ", "ｶﾞ"},  {"はん", "ぱん"},
    {"하", "한"},   {"ปา", "ป่า"},           {"कम", "काम"}, {"कल", "कुल"},
    {"=", "≠"},     {"\u200b", "a\u200bb"},
  };
  // The accent makes the text get its second form.
  for (const auto& [keyword, text] : all)
    EXPECT_FALSE(finds(keyword, text + " é")) << keyword;
}

TEST(search_text_test, needs_all_words_and_has_no_query_syntax) {
  EXPECT_TRUE(finds("world　hello", "hello\nworld"));
  EXPECT_FALSE(finds("hello OR moon", "hello world"));
  for (const auto* keyword : {"*", "h*", "%", "_", "\"hello\"", "-x", ".+"})
    EXPECT_FALSE(finds(keyword, "hello world")) << keyword;
  EXPECT_TRUE(finds("100%", "it is 100% C++"));
  EXPECT_TRUE(terms_of(" \t\x01\xff ").empty());
}

TEST(search_text_test, marks_the_original_text_and_escapes_html) {
  EXPECT_EQ(marked("İs 世界", "<b>İSTANBUL & \"世界\"'"),
            "&lt;b&gt;<mark>İS</mark>TANBUL &amp; &#34;<mark>世界</mark>&#34;"
            "&#39;");
  EXPECT_EQ(marked("amp <", "& < amp"),
            "&amp; <mark>&lt;</mark> <mark>amp</mark>");
  EXPECT_EQ(marked("北京 京大", "北京大学"), "<mark>北京大</mark>学");
  EXPECT_EQ(marked("x", "<i>"), "&lt;i&gt;");
}

TEST(search_text_test, shortens_a_long_text_around_its_first_hit) {
  EXPECT_EQ(marked("中", times(300, "前") + "中" + times(300, "后")),
            "…" + times(50, "前") + "<mark>中</mark>" + times(149, "后") + "…");
  EXPECT_EQ(marked("中", times(199, "前") + "中"),
            times(199, "前") + "<mark>中</mark>");
  EXPECT_EQ(marked("中", times(300, "中")),
            "<mark>" + times(200, "中") + "</mark>…");
}

TEST(search_text_test, reads_only_the_outer_members_of_one_object) {
  auto x = read_fields(
    R"( {"a":"1","type":7,"in":{"a":"2","type":8},"b":"x","b":[],"c":"\u4e2d"})");
  ASSERT_TRUE(x);
  EXPECT_EQ(x->type, 7);
  EXPECT_EQ(x->texts, (text_members{{"a", "1"}, {"c", "中"}}));
  EXPECT_FALSE(read_fields(R"({"type":1.5})")->type);
  for (const auto* other : {"", "\"a\"", "[{}]", "{} x", R"({"a":)"})
    EXPECT_FALSE(read_fields(other)) << other;
}

TEST(search_text_test, replaces_members_and_keeps_all_others) {
  EXPECT_EQ(with_members(R"({"a":{"x":[1]},"n":12345678901234567890,)"
                         R"("in":{"a":[true,null,"{",{}]},"a":"old"})",
                         {{"a", "\"new\""}}),
            R"({"n":12345678901234567890,"in":{"a":[true,null,"{",{}]},)"
            R"("a":"\"new\""})");
  EXPECT_EQ(with_members("plain", {{"a", "b"}}), R"({"a":"b"})");
}

TEST(search_text_test, escapes_every_string_of_a_member_that_is_html) {
  const std::vector<std::string> html{"<", "a"};
  EXPECT_EQ(
    with_members(R"({"a":["<i>",{"<":1}],"b":"<","<":"&","a":2})", {}, html),
    R"({"a":["&lt;i&gt;",{"&lt;":1}],"b":"<","<":"&amp;","a":2})");
}

TEST(search_text_test, puts_the_key_of_streams_first) {
  EXPECT_EQ(payload_keys(" name , content,,name"),
            (std::vector<std::string>{"content", "name"}));
}

TEST(search_text_test, takes_the_text_of_ended_public_streams) {
  std::vector all{stream_with("a", stream_status::closed, "one"),
                  stream_with("b", stream_status::open, "two"),
                  stream_with("c", stream_status::closed, "secret"),
                  stream_with("d", stream_status::cancelled, "")};
  all[2].visibility = "private";
  all[3].snapshot = R"({"kind":"text","text":"three"})";
  EXPECT_EQ(stream_text(all), "one\nthree");
  all.push_back(stream_with("__finish__", stream_status::closed, ""));
  EXPECT_EQ(stream_text(all), "one\ntwo\nthree");
}

} // namespace jindou::search
