#include "actors/basics/moderation/shown_markdown.hpp"
#include "actors/basics/moderation/word_list.hpp"

#include <gtest/gtest.h>

#include <initializer_list>
#include <random>
#include <string>
#include <utility>
#include <vector>

namespace jindou::moderation {

namespace {

using sample_texts = std::initializer_list<std::string_view>;

void expect_matches(std::string_view file, sample_texts rejected,
                    sample_texts accepted) {
  const auto words = word_list::parse(file);
  ASSERT_TRUE(words) << file;
  EXPECT_EQ(words->warnings(), std::vector<std::string>{}) << file;
  for (const auto text : rejected)
    EXPECT_NE(words->line_for(text), 0U) << file << " in " << text;
  for (const auto text : accepted)
    EXPECT_EQ(words->line_for(text), 0U) << file << " in " << text;
}

std::string random_phrase(std::mt19937& random, std::size_t words) {
  constexpr const char* all[]{"a", "b", "ab", "ba"};
  std::string res = all[random() % 4];
  while (--words > 0)
    res.append(" ").append(all[random() % 4]);
  return res;
}

/// The rule for one keyword and one exception, without an automaton.
bool has_uncovered(const std::string& text, const std::string& keyword,
                   const std::string& exception) {
  const auto padded = ' ' + text + ' ';
  const auto is_at = [&](const std::string& x, std::size_t at) {
    return padded.compare(at, x.size() + 2, ' ' + x + ' ') == 0;
  };
  for (std::size_t at = 0; at < padded.size(); ++at) {
    auto is_free = is_at(keyword, at);
    for (std::size_t from = 0; from <= at; ++from)
      is_free = is_free
                && (!is_at(exception, from)
                    || from + exception.size() < at + keyword.size());
    if (is_free)
      return true;
  }
  return false;
}

} // namespace

TEST(whole_words_test, matches_a_word_only_as_a_whole) {
  expect_matches("hell\nStraße\nхуй\na55",
                 {"HELL!", "ｈｅｌｌ", "he\u200bll", "to_hell.png", "去hell吧",
                  "hell's", "STRASSE", "ХУЙ", "a55"},
                 {"", "Hello", "shell", "he'll", "hell2", "hellö", "he ll",
                  "страхуй", "a 55 inch screen"});
  expect_matches("كس\nगांड", {"يا كس", "गांड!"}, {"تاكسي", "गांडीव"});
}

TEST(whole_words_test, matches_a_phrase_in_order) {
  expect_matches(
    "how to kill\nd a m n", {"How  to\nkill?", "how-to-kill", "d.a.m.n"},
    {"kill, how to", "how not to kill", "how to killer", "Do you need a map?"});
}

TEST(whole_words_test, matches_prefixes_and_suffixes_with_a_star) {
  expect_matches("casino*\n*hole\n*fuck*\nfree mon*",
                 {"casino", "casinos", "pothole", "unfucked", "free monkeys"},
                 {"ecasino", "holes", "carefree money"});
}

TEST(whole_words_test, keeps_the_signs_of_a_keyword) {
  expect_matches("a$$\n@ss\ns&m\nf***\nsh*t",
                 {"you a$$!", "(@ss)", "S&M", "f*** it", "sh*t"},
                 {"a", "a$$ume", "cl@ss", "s m", "fine", "shut"});
}

TEST(whole_words_test, matches_scripts_without_spaces_anywhere) {
  expect_matches("赌博\nばか\n시발\nควย\n🖕\n卖B",
                 {"网上赌博吧", "a赌博b", "おばかさん", "시발놈", "ไอ้ควยนี่",
                  "you🖕🏽too", "别卖b了"},
                 {"赌，博士", "卖BMW"});
}

TEST(whole_words_test, ignores_a_keyword_only_within_an_exception) {
  expect_matches("dick\nass*\n!moby dick\n!assist*\n性\n!性能\ns&m\n!s&m ltd",
                 {"Moby Dick, you dick", "asses", "性能和性", "s&m"},
                 {"Moby-Dick", "assistant", "高性能", "S&M Ltd", "moby"});
}

TEST(whole_words_test, agrees_with_a_naive_search) {
  constexpr unsigned seed = 74;
  SCOPED_TRACE(seed);
  std::mt19937 random{seed};
  for (int round = 0; round < 500; ++round) {
    const auto text = random_phrase(random, 6);
    const auto exception = random_phrase(random, 1 + random() % 3);
    const auto one = random_phrase(random, 1 + random() % 2);
    const auto two = random_phrase(random, 1 + random() % 3);
    const auto file = (one + '\n').append(two).append("\n!").append(exception);
    ASSERT_EQ(word_list::parse(file)->line_for(text) != 0,
              has_uncovered(text, one, exception)
                || has_uncovered(text, two, exception))
      << file << " in " << text;
  }
}

TEST(whole_words_test, names_the_line_that_has_matched) {
  for (const auto* file :
       {"# list\n\nab\r\ncd\nAB", "{\"a\\\"\":\n[\n\"ab\",\n\"cd\"]}"}) {
    const auto words = word_list::parse(file);
    EXPECT_EQ(words->line_for("ab"), 3U) << file;
    EXPECT_EQ(words->line_for("cd"), 4U) << file;
  }
}

TEST(whole_words_test, reads_lists_as_people_download_them) {
  using namespace std::string_view_literals;
  for (const auto file :
       {"\ufeffab\r\ncd ef\r\n"sv, "\"ab\",,\n,,\n\"cd ef\";\n"sv,
        "\xff\xfe\x61\0b\0\n\0c\0d\0 \0e\0f\0"sv, R"(["ab", "cd ef"])"sv,
        "{\n \"name\": \"note\",\n \"words\": [\"ab\",\n \"cd ef\"]\n}\n"sv,
        "---\nwords:\n  - ab\n  - 'cd ef' # note\n"sv, "ab|cd ef\n"sv,
        "# note\nab, cd ef"sv, "ab|\ncd ef|\n"sv, "ab|1\ncd ef\t2.5\n"sv,
        "'ab',\n“cd ef”\n"sv, "// note\nab // note\ncd ef\t# note, more"sv,
        "1. ab\n* cd ef\u00a0"sv}) {
    expect_matches(file, {"ab", "cd ef"}, {"cd", "note", "words", "1"});
    EXPECT_EQ(word_list::parse(file)->size(), 2U) << file;
  }
}

TEST(whole_words_test, skips_an_unclear_line_and_names_the_cause) {
  using namespace std::string_literals;
  const std::pair<std::string, const char*> lines[]{
    {"ab,cd", "a comma"},     {"ab|cd", "a bar"},
    {"ab\tcd", "a tab"},      {"赌，博", "a comma"},
    {"1,000", "a comma"},     {"ab (cd)", "a note"},
    {"ab - cd", "a note"},    {"ab: cd", "YAML"},
    {"\\bab\\b", "regular"},  {"allowed:", "heading"},
    {"\"ab", "stray quote"},  {"\"ab\" cd", "after a quote"},
    {"caf\xe9", "not UTF-8"}, {"a\0b"s, "UTF-16"},
    {"*", "no letter"},       {"a*", "one letter"},
    {"[\"ab\"]", "is JSON"},  {std::string(257, 'a'), "256 bytes"}};
  for (const auto& [line, cause] : lines) {
    const auto words = word_list::parse("ok\n" + line + "\nfine");
    ASSERT_TRUE(words) << line;
    EXPECT_EQ(words->size(), 2U) << line;
    ASSERT_EQ(words->warnings().size(), 1U) << line;
    const auto& text = words->warnings().front();
    EXPECT_TRUE(text.starts_with("line 2 ")) << text;
    EXPECT_NE(text.find(cause), std::string::npos) << line << ": " << text;
  }
}

TEST(whole_words_test, counts_the_warnings_beyond_the_first) {
  std::string file = "ok\n";
  for (std::size_t i = 0; i < word_entries::warnings_max + 3; ++i)
    file += "a,b\n";
  const auto words = word_list::parse(file);
  ASSERT_EQ(words->warnings().size(), word_entries::warnings_max + 1);
  EXPECT_EQ(words->warnings().back(), "further unclear lines: 3");
}

TEST(whole_words_test, warns_of_a_file_without_keywords) {
  for (const auto* file : {"", "# none\n", "[]", "!ab"})
    EXPECT_EQ(word_list::parse(file)->warnings().size(), 1U) << file;
}

TEST(whole_words_test, rejects_a_file_of_which_no_line_is_clear) {
  const std::pair<const char*, const char*> files[]{
    {R"([{"word":"a","note":"b"}])", "the file is JSON, but"},
    {R"({"deny":["a"],"allow":["b"]})", "the file is JSON, but"},
    {R"({"a":1})", "the file is JSON, but"},
    {"[\n\"a\",\n]", "line 3 is not valid JSON"},
    {"[\"a\"]\nb", "line 1 is not valid JSON"},
    {"\n<!DOCTYPE html>", "the file is HTML"}};
  for (const auto& [file, cause] : files) {
    const auto words = word_list::parse(file);
    ASSERT_FALSE(words) << file;
    EXPECT_TRUE(words.error().starts_with(cause)) << words.error();
  }
}

TEST(whole_words_test, takes_100000_keywords_and_no_more) {
  std::string file;
  for (std::size_t i = 1; i <= 100'000; ++i)
    file += std::to_string(i) + '\n';
  EXPECT_EQ(word_list::parse(file)->line_for("0 or 99999"), 99'999U);
  EXPECT_EQ(word_list::parse(file + "x").error(),
            "the file has more than 100000 keywords");
}

TEST(shown_markdown_test, joins_a_word_that_markup_splits) {
  for (const auto* x :
       {"s**c**am", "*s*c~~a~~m", "_s_**cam**", "s`c`am", "s`` c ``am",
        "[s](https://x/(1))cam", "s![c](x)am", "[sc][1]am", "sc[]()am",
        "sc&#97;m", "sc&#x61;m", "sc&shy;am", "sc&aopf;m"})
    EXPECT_EQ(shown_markdown(x), "scam") << x;
  EXPECT_EQ(shown_markdown("a\\$\\$ b&ouml;se&nbsp;x"), "a$$ bo\u0308se x");
}

TEST(shown_markdown_test, keeps_signs_that_are_no_markup) {
  for (const auto* x : {"he`ll", "2*3", "pen_is_red", "a & b; c", "[a", "a\\b",
                        "hi!", "&;", "\\", ""})
    EXPECT_EQ(shown_markdown(x), x);
}

} // namespace jindou::moderation
