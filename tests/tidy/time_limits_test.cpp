// No test of `make test` may depend on the speed of the machine. This finds the
// most common way to do so: an assertion that little real time has passed.

#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <regex>

namespace jindou::tidy {
namespace {

bool limits_elapsed_time(const std::string& line) {
  static const std::regex pattern{
    R"(assert.*(Date|performance)\.now\(\) - [\w.]+ <)"
    R"(|assert.*\b(ms|took|elapsed|longest|slowest) <=? [^D])"
    R"(|_L[TE]\(\S*::now\(\) - )"};
  return (contains(line, "assert") || contains(line, "now()"))
         && std::regex_search(line, pattern);
}

TEST(time_limits_test, recognises_an_upper_limit_on_elapsed_time) {
  for (const auto* x : {"assert.ok(Date.now() - begin < 1_000, 'at once');",
                        "assert.ok(got.ms >= 1_000 && got.ms < 3_000);",
                        "ASSERT_LT(clock_type::now() - start, 5s);"})
    EXPECT_TRUE(limits_elapsed_time(x)) << x;
  for (const auto* x : {"assert.ok(Date.now() - begin >= 990);",
                        "assert.ok(ms > begun && ms <= Date.now());",
                        "ASSERT_LT(clock_type::now(), end);"})
    EXPECT_FALSE(limits_elapsed_time(x)) << x;
}

TEST(time_limits_test, no_test_asserts_that_little_time_has_passed) {
  const std::regex tested{"tests/(unit|contract|crash|e2e|access)/.*"};
  findings found;
  for (const auto& x : all_texts()) {
    if (!std::regex_match(x.path, tested))
      continue;
    const auto lines = lines_of(x.text);
    for (std::size_t i = 0; i < lines.size(); ++i)
      if (limits_elapsed_time(lines[i]))
        found.push_back(finding(x.path, i + 1, "wait for an event instead"));
  }
  EXPECT_TRUE(found.empty()) << joined(found);
}

} // namespace
} // namespace jindou::tidy
