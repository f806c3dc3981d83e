#include "actors/inspection/request.hpp"

#include <gtest/gtest.h>

namespace jindou::actors::inspection {
namespace {

using namespace std::chrono_literals;
using words = std::vector<std::string>;

const std::vector<option> known{
  {"for", option::type::time, 1'000'000'000, 600'000'000'000, "How long"},
  {"max", option::type::number, 1, 500, "Events at most"},
};

std::string fault_of(const words& x) {
  auto got = read_request(x, known);
  return got ? std::string{} : got.error();
}

TEST(request_test, splits_a_line_into_words) {
  EXPECT_EQ(*words_of("  top\tuser  --limit 5\r\n"),
            (words{"top", "user", "--limit", "5"}));
  EXPECT_EQ(*words_of(""), words{});
}

TEST(request_test, keeps_blanks_of_a_quoted_word) {
  EXPECT_EQ(*words_of("show \"user:a b\" 'x\"y' ''"),
            (words{"show", "user:a b", "x\"y", ""}));
  EXPECT_EQ(words_of("show \"user:a").error(), "a quote is not closed");
}

TEST(request_test, any_id_survives_quoting) {
  using namespace std::string_literals;
  for (const auto& id :
       {"a b"s, R"("'"')"s, R"(a\)"s, "a/2"s, "\n\t\x01\0"s, "张三"s, ""s})
    EXPECT_EQ(*words_of("user " + quoted_word(id) + " devices"),
              (words{"user", id, "devices"}));
}

TEST(request_test, two_dashes_end_the_options) {
  auto x = *read_request(words{"a", "--max", "7", "--", "--max", "--"}, known);
  EXPECT_EQ(x.arguments, (words{"a", "--max", "--"}));
  EXPECT_EQ(x.number("max", 0), 7);
}

TEST(request_test, rejects_a_line_with_too_many_words) {
  std::string line;
  for (int i = 0; i < 65; ++i)
    line += "x ";
  EXPECT_EQ(words_of(line).error(), "the command has more than 64 words");
}

TEST(request_test, reads_options_with_blank_or_equals_sign) {
  auto x = *read_request(
    words{"user:u1", "--for", "5m", "--max=7", "--limit", "3", "--sort=age"},
    known);
  EXPECT_EQ(x.arguments, words{"user:u1"});
  EXPECT_EQ(x.limit, 3U);
  EXPECT_EQ(x.sort, "age");
  EXPECT_EQ(x.number("max", 0), 7);
  EXPECT_EQ(x.time("for", 1s), 5min);
}

TEST(request_test, uses_the_defaults_for_missing_options) {
  auto x = *read_request(words{}, known);
  EXPECT_EQ(x.limit, 20U);
  EXPECT_EQ(x.number("max", 9), 9);
  EXPECT_EQ(x.time("for", 60s), 60s);
}

TEST(request_test, reports_the_limits_of_an_option) {
  EXPECT_EQ(fault_of({"--for", "11m"}),
            "--for must be a duration (such as 60s or 5m) from 1s to 600s");
  EXPECT_EQ(fault_of({"--for", "60"}), fault_of({"--for", "0s"}));
  EXPECT_EQ(fault_of({"--max", "-1"}),
            "--max must be a whole number from 1 to 500");
  EXPECT_EQ(fault_of({"--max", "99999999999999999999"}),
            fault_of({"--max", "7x"}));
  EXPECT_EQ(fault_of({"--limit", "1001"}),
            "--limit must be a whole number from 1 to 1000");
}

TEST(request_test, names_an_option_that_is_unknown_doubled_or_without_value) {
  EXPECT_EQ(fault_of({"--from", "1"}), "unknown option --from");
  EXPECT_EQ(fault_of({"--max", "1", "--max", "2"}), "--max is given twice");
  EXPECT_EQ(fault_of({"--max"}), "--max needs a value");
}

} // namespace
} // namespace jindou::actors::inspection
