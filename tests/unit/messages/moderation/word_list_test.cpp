#include "messages/moderation/word_list.hpp"
#include "messages/search/search_text.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>
#include <vector>

namespace jindou::moderation {

namespace {

std::string error_of_words(std::string_view file) {
  const auto words = word_list::parse(file);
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
  const auto words = word_list::parse("scam\nfree money\n赌博\nStraße\n");
  ASSERT_TRUE(words);
  for (const auto* text : {"a SCAM!", "scammer", "ｓｃａｍ", "sc\u200bam",
                           "money for free", "网上赌博吧", "STRASSE"})
    EXPECT_TRUE(words->matches(text)) << text;
  for (const auto* text : {"", "newscam", "free", "money", "赌", "sca m"})
    EXPECT_FALSE(words->matches(text)) << text;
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
    ASSERT_EQ(word_list::parse(file)->matches(text), expected) << file << text;
  }
}

TEST(word_list_test, reads_the_files_of_editors_and_spreadsheets) {
  using namespace std::string_view_literals;
  for (const auto file :
       {"ab\ncd"sv, "\ufeffab\r\ncd\r\n"sv, "ab\rcd\r"sv,
        "# one, two\n\n  ab \ncd\nAB\n"sv, "\"ab\",,\n,,\n\"cd\";\n"sv,
        "\xff\xfe\x61\0b\0\n\0c\0d\0"sv}) {
    const auto words = word_list::parse(file);
    ASSERT_TRUE(words) << file;
    EXPECT_EQ(words->size(), 2U) << file;
    EXPECT_TRUE(words->matches("ab") && words->matches("cd")) << file;
  }
  EXPECT_FALSE(word_list::parse("\n# none\n")->matches("none"));
}

TEST(word_list_test, names_the_line_that_it_cannot_use) {
  using namespace std::string_literals;
  for (const auto& line : {"a,b"s, "a;b"s, "a\tb"s, "赌，博"s, "caf\xe9"s,
                           "a\0"s, std::string(257, 'a')})
    EXPECT_TRUE(error_of_words("ok\r\n" + line).starts_with("line 2 ")) << line;
}

TEST(word_list_test, rejects_more_keywords_than_the_limit) {
  std::string file;
  for (std::size_t i = 0; i < word_list::keywords_max; ++i)
    file += std::to_string(i) + '\n';
  EXPECT_EQ(error_of_words(file), "");
  EXPECT_EQ(error_of_words(file + "x"),
            "the file has more than 10000 keywords");
  EXPECT_EQ(error_of_words(std::string(word_list::file_bytes_max + 1, '\n')),
            "the file has more than 2 MiB");
}

} // namespace jindou::moderation
