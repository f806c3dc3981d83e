#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <regex>
#include <set>
#include <string>
#include <vector>

// Checks that docs/reference/log-events.md lists every log event of the code,
// and no event that the code does not have.

namespace jindou::tidy {
namespace {

/// Shape: each element is an event id and its level, as in `[disk-full] error`.
using event_set = std::set<std::string>;

/// Returns the log events in `code`. Every string literal that starts with an
/// event id counts, so that an id in a constant is found too. The level is the
/// name of the function that gets the literal.
event_set logged_events(const std::string& code) {
  static const std::regex id{R"(^"(\[[a-z][a-z0-9-]*\]) )"};
  static const std::regex call{R"((\w+)\((stderr,)?\s*$)"};
  event_set res;
  for (auto at = code.find("\"["); at != std::string::npos;
       at = code.find("\"[", at + 1)) {
    auto text = code.substr(at, 80);
    std::smatch name;
    if (!std::regex_search(text, name, id))
      continue;
    auto begin = code.rfind(';', at) + 1;
    auto before = code.substr(begin, at - begin);
    std::smatch level;
    std::regex_search(before, level, call);
    // Only the final message of a failing process bypasses the logger and goes
    // to stderr. It counts as critical.
    res.insert(name.str(1) + ' '
               + (level[2].matched ? "critical" : level.str(1)));
  }
  return res;
}

/// Returns the log events in the tables of `page`. A row counts only if it has
/// both a meaning and an advice.
event_set listed_events(const std::string& page) {
  static const std::regex row{R"(\| `(\[.+?\])` \| (\w+) \| .+ \| .+ \|)"};
  event_set res;
  for (auto& line : lines_of(page))
    if (std::smatch m; std::regex_match(line, m, row))
      res.insert(m.str(1) + ' ' + m.str(2));
  return res;
}

/// Returns the logger calls in `x` whose text does not start with an event id.
findings nameless_lines(const source& x) {
  static const std::regex call{
    R"(^(log\(\)\.|spdlog::)(trace|debug|info|warn|error|critical)\((?!\s*"\[))"};
  findings found;
  for (const auto* logger : {"log().", "spdlog::"})
    for (auto at = x.text.find(logger); at != std::string::npos;
         at = x.text.find(logger, at + 1))
      if (std::regex_search(x.text.substr(at, 80), call))
        found.push_back(finding(x.path,
                                lines_of(x.text.substr(0, at + 1)).size(),
                                "a log line without an [id]"));
  return found;
}

event_set events_of_the_code() {
  event_set res;
  for (auto& x : cpp_sources())
    if (!starts_with(x.path, "tests/"))
      res.merge(logged_events(x.text));
  return res;
}

TEST(log_events_test, lists_every_event_of_the_code_with_its_level) {
  auto listed = listed_events(text_of("docs/reference/log-events.md"));
  for (auto& x : events_of_the_code())
    EXPECT_TRUE(listed.contains(x))
      << "docs/reference/log-events.md lacks " << x;
}

TEST(log_events_test, lists_no_event_that_the_code_lacks) {
  auto logged = events_of_the_code();
  for (auto& x : listed_events(text_of("docs/reference/log-events.md")))
    EXPECT_TRUE(logged.contains(x)) << "nobody logs " << x;
}

TEST(log_events_test, allows_no_log_line_without_an_id) {
  for (auto& x : cpp_sources())
    if (!starts_with(x.path, "tests/")) {
      auto found = nameless_lines(x);
      EXPECT_TRUE(found.empty()) << joined(found);
    }
  EXPECT_FALSE(nameless_lines({"x.cpp", R"(log().warn("oh");)"}).empty());
  EXPECT_FALSE(nameless_lines({"x.cpp", "spdlog::info(text);"}).empty());
}

TEST(log_events_test, finds_an_event_however_it_is_logged) {
  EXPECT_EQ(logged_events(R"(log().warn(
                               "[a-b] {}", "[]");
                             to->info("[c] x");
                             std::fprintf(stderr, "[d] x");
                             auto text = "[e] x";)"),
            (event_set{"[a-b] warn", "[c] info", "[d] critical", "[e] "}));
}

TEST(log_events_test, takes_no_row_without_advice) {
  EXPECT_EQ(listed_events("| `[a]` | warn | so | see `[c]` |\n"
                          "| `[b]` | warn | so | |\n"),
            event_set{"[a] warn"});
}

} // namespace
} // namespace jindou::tidy
