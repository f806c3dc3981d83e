#include "tests/tidy/source_tree.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <span>

// Limits the number of member functions of a class, so that each class has one
// job. The limit on file size cannot do this, because a class can be spread
// over several files.

namespace jindou::tidy {
namespace {

constexpr std::size_t functions_max = 40;

std::size_t indent_of(const std::string& line) {
  return line.find_first_not_of(' ');
}

bool begins_class(const std::string& line) {
  auto rest = line.substr(std::min(indent_of(line), line.size()));
  return (starts_with(rest, "class ") || starts_with(rest, "struct "))
         && !contains(rest, ";");
}

/// Returns true if `member`, the first line of a class member, declares a
/// function. That is the case if a `(` comes before any `=` or `{`. Text inside
/// template brackets is ignored.
bool is_function(std::string_view member) {
  if (starts_with(member, "static_assert") || contains(member, "= delete"))
    return false;
  if (contains(member, "operator"))
    return true;
  auto depth = 0;
  for (auto c : member) {
    depth += static_cast<int>(c == '<') - static_cast<int>(c == '>');
    if (depth == 0 && contains("(={", {&c, 1}))
      return c == '(';
  }
  return false;
}

/// Returns the number of member functions of the class that starts in the first
/// of `lines`. The code must be formatted with clang-format.
std::size_t functions_of(std::span<const std::string> lines) {
  auto margin = indent_of(lines.front());
  std::size_t res = 0;
  for (auto& line : lines) {
    auto code = without_comment(line);
    if (indent_of(code) == margin && code[margin] == '}')
      break;
    if (indent_of(code) == margin + 2 && is_function(code.substr(margin + 2)))
      ++res;
  }
  return res;
}

findings class_faults(const source& x) {
  findings found;
  auto lines = lines_of(x.text);
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!begins_class(lines[i]))
      continue;
    if (auto n = functions_of(std::span{lines}.subspan(i)); n > functions_max)
      found.push_back(finding(x.path, i + 1,
                              "a class may have 40 functions, this one has "
                                + std::to_string(n)));
  }
  return found;
}

TEST(classes_test, keeps_classes_small) {
  for (auto& x : cpp_sources())
    EXPECT_EQ(joined(class_faults(x)), "");
}

TEST(classes_test, finds_a_class_with_too_many_functions) {
  std::string members;
  for (std::size_t i = 0; i < functions_max; ++i)
    members += "  void f();\n";
  auto good = "class x {\n" + members + "};\n";
  auto bad = "struct y : x {\n" + members + "private:\n  y();\n};\n";
  EXPECT_EQ(joined(class_faults({"x.hpp", good + good})), "");
  EXPECT_EQ(class_faults({"x.hpp", good + bad}).size(), 1U);
}

TEST(classes_test, counts_functions_and_nothing_else) {
  auto lines = lines_of("class x {\n"
                        "  /// Of f().\n"
                        "  std::vector<int> f(int a = 1) {\n"
                        "    return g(a);\n"
                        "  }\n"
                        "  result<void>\n"
                        "  g(int a);\n"
                        "  bool operator==(const x&) const;\n"
                        "  x(const x&) = delete;\n"
                        "  std::function<void()> call_;\n"
                        "  int n_ = h();\n"
                        "};\n");
  EXPECT_EQ(functions_of(lines), 3U);
}

} // namespace
} // namespace jindou::tidy
