#pragma once

#include "tests/simulation/node.hpp"

#include <functional>
#include <string>

namespace jindou::sim {

/// Prints the violated rule and aborts the process, like a failed assertion in
/// the Raft core.
[[noreturn]] void violated(const char* rule);

/// Reports `rule` as violated and aborts, unless `holds` is true.
/// Shape: `rule` starts with a label such as "I1:". README.md lists the labels.
inline void require(bool holds, const char* rule) {
  if (!holds)
    violated(rule);
}

/// Adds context to failures. While this object exists, a violated rule or a
/// failed assertion also prints the text that `where` returns, and the process
/// exits with status 1. If objects are nested, only the innermost one prints.
class failure_context {
public:
  explicit failure_context(std::function<std::string()> where);
  failure_context(const failure_context&) = delete;
  failure_context& operator=(const failure_context&) = delete;
  ~failure_context();

private:
  std::function<std::string()> outer_;
};

/// Formats a packet as one line, such as `1>2 append t3 after 4/t2 +1 commit
/// 4`.
std::string text_of(const packet& x);

/// Formats a node as one line with its role, its term, the terms of its log
/// entries, and its commit, durable and applied indexes.
std::string text_of(const node& x);

/// Formats the membership that a node uses, such as `1 members 1 2 (3)`.
/// Learners are in parentheses.
std::string members_of(const node& x);

} // namespace jindou::sim
