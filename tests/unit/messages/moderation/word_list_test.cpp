#include "messages/moderation/word_list.hpp"
#include "messages/search/search_text.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

namespace jindou::moderation {

namespace {

auto parse_beginnings(std::string_view file) {
  return word_list::parse(file, word_rule::beginnings);
}

std::string error_of_words(std::string_view file) {
  const auto words = parse_beginnings(file);
  return words ? "" : words.error();
}

std::string random_words(std::mt19937& random, std::size_t size) {
  std::string res;
  while (res.size() < size)
    res += "ab12 "[random() % 5];
  return res;
}

} // namespace

TEST(word_list_test, matches_as_a_search_does) {
  const auto words = parse_beginnings("scam\nfree money\n赌博\nStraße\n");
  ASSERT_TRUE(words);
  for (const auto* text : {"a SCAM!", "scammer", "ｓｃａｍ", "sc\u200bam",
                           "money for free", "网上赌博吧", "STRASSE"})
    EXPECT_NE(words->line_for(text), 0U) << text;
  for (const auto* text : {"", "newscam", "free", "money", "赌", "sca m"})
    EXPECT_EQ(words->line_for(text), 0U) << text;
}

TEST(word_list_test, agrees_with_search_on_overlapping_keywords) {
  constexpr unsigned seed = 60;
  SCOPED_TRACE(seed);
  std::mt19937 random{seed};
  for (int round = 0; round < 300; ++round) {
    const auto text = random_words(random, 12);
    std::string file;
    auto expected = false;
    for (int i = 0; i < 6; ++i) {
      const auto keyword = random_words(random, 2 + random() % 4);
      file += keyword + '\n';
      expected = expected
                 || search::has_terms(search::normalized(text),
                                      search::terms_of(keyword));
    }
    ASSERT_EQ(parse_beginnings(file)->line_for(text) != 0, expected)
      << file << text;
  }
}

TEST(word_list_test, reads_the_files_of_editors_and_spreadsheets) {
  using namespace std::string_view_literals;
  for (const auto file :
       {"ab\ncd"sv, "\ufeffab\r\ncd\r\n"sv, "ab\rcd\r"sv,
        "# one, two\n\n  ab \ncd\nAB\n"sv, "\"ab\",,\n,,\n\"cd\";\n"sv,
        "\xff\xfe\x61\0b\0\n\0c\0d\0"sv}) {
    const auto words = parse_beginnings(file);
    ASSERT_TRUE(words) << file;
    EXPECT_EQ(words->size(), 2U) << file;
    EXPECT_NE(words->line_for("ab"), 0U) << file;
    EXPECT_NE(words->line_for("cd"), 0U) << file;
    EXPECT_TRUE(words->warnings().empty()) << file;
  }
  EXPECT_EQ(parse_beginnings("\n# none\n")->line_for("none"), 0U);
}

TEST(word_list_test, names_the_line_that_it_cannot_use) {
  using namespace std::string_literals;
  for (const auto& line : {"a,b"s, "a;b"s, "a\tb"s, "赌，博"s, "caf\xe9"s,
                           "a\0"s, std::string(257, 'a')})
    EXPECT_TRUE(error_of_words("ok\r\n" + line).starts_with("line 2 ")) << line;
}

TEST(word_list_test, warns_of_list_syntax_and_keeps_its_meaning) {
  for (const std::string line :
       {"- ab", "'ab'", "ab|cd", "ab # note", "ab (note)", "ab*", "!ab", "["}) {
    const auto words = parse_beginnings("ok\n" + line);
    ASSERT_EQ(words->warnings().size(), 1U) << line;
    EXPECT_TRUE(words->warnings().front().starts_with("line 2 ")) << line;
    EXPECT_EQ(words->line_for("ab"), 0U) << line;
    EXPECT_EQ(words->line_for(line), 2U) << line;
  }
}

TEST(word_list_test, rejects_more_keywords_than_the_limit) {
  std::string file;
  for (std::size_t i = 0; i < keywords_max(word_rule::beginnings); ++i)
    file += std::to_string(i) + '\n';
  EXPECT_EQ(error_of_words(file), "");
  EXPECT_EQ(error_of_words(file + "x"),
            "the file has more than 10000 keywords");
  EXPECT_EQ(error_of_words(
              std::string(file_bytes_max(word_rule::beginnings) + 1, '\n')),
            "the file has more than 2 MiB");
}

} // namespace jindou::moderation
