#pragma once

#include "tests/simulation/node.hpp"

#include <functional>
#include <string>

namespace jindou::sim {

/// Prints the rule and ends the process, as a check inside the core does.
[[noreturn]] void violated(const char* rule);

/// Shape:  `rule` begins with its label; README.md has the legend.
inline void require(bool holds, const char* rule) {
  if (!holds)
    violated(rule);
}

/// While it lives, a violation or a failed check of the core also prints what
/// `where` returns, and the process exits with 1. The innermost one speaks.
class failure_context {
public:
  explicit failure_context(std::function<std::string()> where);
  failure_context(const failure_context&) = delete;
  failure_context& operator=(const failure_context&) = delete;
  ~failure_context();

private:
  std::function<std::string()> outer_;
};

/// One line, such as `1>2 append t3 after 4/t2 +1 commit 4`.
std::string text_of(const packet& x);

/// One line with role, term, the terms of the entries, and indexes.
std::string text_of(const node& x);

} // namespace jindou::sim
