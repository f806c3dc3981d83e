#include "actors/services/supervision/service_status.hpp"

#include "actors/services/supervision/restart_pauses.hpp"

#include <algorithm>
#include <array>

namespace jindou::actors {

namespace {

std::int64_t status_time_ms() {
  return std::chrono::system_clock::now().time_since_epoch()
         / std::chrono::milliseconds{1};
}

} // namespace

std::string_view to_string(service_state x) {
  constexpr auto names = std::to_array<std::string_view>(
    {"off", "starting", "running", "stuck", "restarting", "stopped"});
  return names.at(static_cast<std::size_t>(x));
}

void service_status::note_success() {
  last_success_ms = status_time_ms();
}

void service_status::note_error(std::string text) {
  last_error = std::make_shared<const service_error>(
    service_error{status_time_ms(), std::move(text)});
}

service_report service_status::report(clock::time_point now) const {
  service_report res{.row = &row,
                     .state = state,
                     .backlog = queued + backlog,
                     .last_success_ms = last_success_ms,
                     .last_error = *last_error.load(),
                     .restarts = restarts};
  const auto began = std::min(handler_began.load(), job_began.load());
  if (began != never && now - began > row.step_time_max)
    res.state = service_state::stuck;
  const auto failed = last_failure.load();
  res.failed_recently
    = failed != never && now - failed < restart_pauses::recovery_time;
  return res;
}

} // namespace jindou::actors
