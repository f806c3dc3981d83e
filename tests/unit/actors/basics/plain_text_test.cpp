#include "actors/basics/text/plain_text.hpp"
#include "tests/support/paths.hpp"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <fstream>
#include <string>
#include <utility>

namespace jindou {
namespace {

std::string without_markdown(std::string_view text) {
  return plain_text(text, text_format::markdown);
}

TEST(plain_text_test, shows_a_typed_text_as_the_element_does) {
  std::ifstream in{test::in_source("tests/golden/typed-text.json")};
  const auto all = nlohmann::json::parse(in);
  ASSERT_FALSE(all.empty());
  for (const auto& x : all)
    EXPECT_EQ(plain_text(x["text"].get<std::string>(), text_format::typed),
              x["plain"].get<std::string>());
}

TEST(plain_text_test, removes_the_marks_of_markdown) {
  const std::pair<const char*, const char*> all[]{
    {"## Plan ##\n**Due** _today_, ~~not~~ `now`", "Plan\nDue today, not now"},
    {"Title\n===\n\n---\n> > a *b*\n", "Title\n\na b\n"},
    {"* a\n  + **b**\n1. __c__", "- a\n  - b\n1. c"},
    {"**a *b*** and un**believ**able **.NET**", "a b and unbelievable .NET"},
    {"**注意：**这是**a\nb**", "注意：这是a\nb"},
    {"[a](https://x.example/(b)) ![c](d) [1]", "a c [1]"},
    {"[https://x.example](y) <https://x.example/a>",
     "https://x.example https://x.example/a"},
    {R"(\*a\* &lt;b&gt; C:\dir)", "*a* <b> C:\\dir"},
    {"```py\n# **a**\n```\n# b\n~~~\n_open_", "# **a**\nb\n_open_"},
    {"| a | **b** |\n|---|:-:|\n| 1 | 2 |", "a | b\n1 | 2"},
  };
  for (const auto& [text, plain] : all)
    EXPECT_EQ(without_markdown(text), plain);
}

TEST(plain_text_test, keeps_signs_that_are_no_marks) {
  for (const auto* x : {"20*30*2 and 5 * 6 * 7", "#1 is my_file_name, or C#",
                        "https://x.example/__init__.py", "3. Mai\n17. Mai",
                        "**a\n\nb**", "~5 or ~6", "**\xff**", ""})
    EXPECT_EQ(without_markdown(x), x);
  EXPECT_EQ(plain_text("**a**", text_format::plain), "**a**");
}

/// With quadratic time, this test would run into the limit of its program.
TEST(plain_text_test, takes_a_long_repetition_of_any_mark) {
  for (const std::string x : {"[](", "`a", "*a ", "```\n", "```\n \n", "<www.",
                              "www.", "> ", "_", "|"}) {
    std::string text;
    while (text.size() < 200'000)
      text += x;
    for (const auto format : {text_format::markdown, text_format::typed})
      EXPECT_LE(plain_text(text, format).size(), text.size()) << x;
  }
}

} // namespace
} // namespace jindou
