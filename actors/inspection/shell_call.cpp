#include "actors/inspection/shell_call.hpp"

#include <chrono>
#include <exception>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// How long a command waits for a read barrier.
constexpr std::chrono::seconds shell_lag_max{1};

waiting<void> run_call(shell_call call, shell_task task,
                       reply_ptr<table> answer) {
  try {
    auto res = co_await task(call);
    answer->answer(std::move(res));
  } catch (const std::exception& e) {
    answer->answer(ended(outcome::failed, e.what()));
  }
}

} // namespace

shell_call::shell_call(const node_parts& parts, request line)
    : node_call(*parts.port, line.loop, limits::request_deadline,
                line.writes_until),
      of(parts),
      asked(std::move(line)) {
  tolerate_lag(shell_lag_max);
}

void start_call(const node_parts& of, const request& asked, shell_task task,
                reply_ptr<table> answer) {
  asked.loop->start(run_call({of, asked}, std::move(task), std::move(answer)));
}

decltype(shell_command::run) as_call(const node_parts& of, shell_task task) {
  return [of, run = std::move(task)](const request& asked,
                                     const reply_ptr<table>& answer) {
    start_call(of, asked, run, answer);
  };
}

} // namespace jindou::actors::inspection
