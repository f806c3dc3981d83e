#pragma once

#include "actors/inspection/port/envelope.hpp"
#include "actors/inspection/shell_command.hpp"
#include "messages/basics/reply.hpp"

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace jindou::actors::inspection {

/// The secrets of the two roles.
struct secrets {
  std::string look;
  std::string operate;
};

/// The time that a question has; see `request`.
struct turn {
  std::chrono::steady_clock::time_point deadline;
  later_fun later;
};

/// Takes questions and lets commands answer them: who may, whether the line is
/// good, how much of the answer is shown. Knows no network and no clock.
class dispatcher {
public:
  dispatcher(registry commands, secrets keys);

  /// Answers exactly once, at once or later, from any thread.
  void ask(std::string_view question, const turn& now,
           const reply_ptr<std::string>& answer) const;

private:
  std::optional<role> role_of(const std::string& secret) const;
  table complete(const question& x) const;
  void run(const question& x, role as, const turn& now,
           const reply_ptr<table>& answer) const;

  registry commands_;
  secrets keys_;
};

/// Sorts rows as the request asks and keeps as many as it wants; `total` says
/// how many there were. Numbers begin with the largest.
/// Errors: there is no such column.
result<void, std::string> arrange(table& x, const request& by);

} // namespace jindou::actors::inspection
