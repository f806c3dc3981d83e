#pragma once

#include "actors/services/service_table.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <caf/actor_addr.hpp>

#include <atomic>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <stop_token>
#include <string>
#include <string_view>
#include <utility>

namespace jindou::actors {

enum class service_state : std::uint8_t {
  /// This node does not need the service.
  off,
  starting,
  running,
  /// It is running, but one step has exceeded `service_row::step_time_max`.
  stuck,
  /// It has failed, and waits for its restart.
  restarting,
  stopped,
};

std::string_view to_string(service_state x);

struct service_error {
  /// Units: ms since 1970, or 0 if there was no error.
  std::int64_t time_ms = 0;
  std::string text;
};

/// What the shell, the metrics and the alerts know about a service.
struct service_report {
  const service_row* row = nullptr;
  service_state state = service_state::off;
  /// The requests in the mailbox, and the work that the service has reported.
  std::size_t backlog = 0;
  /// Units: ms since 1970, or 0 if there was none.
  std::int64_t last_success_ms = 0;
  service_error last_error;
  std::uint32_t restarts = 0;
  /// True if the last failure is recent, so that the next pause is longer.
  bool failed_recently = false;
};

/// The facts about one service that other threads read. They cannot be asked
/// for by a message, because a stuck service would not respond.
struct service_status {
  using clock = std::chrono::steady_clock;

  /// The value of a time that is not set.
  static constexpr clock::time_point never = clock::time_point::max();

  service_status(const service_row& declared, metrics_ptr counters)
      : row(declared), stats(std::move(counters)) {
    // nop
  }

  void note_success();
  void note_error(std::string text);
  service_report report(clock::time_point now) const;

  const service_row& row;
  const metrics_ptr stats;
  /// It is set before the object is shared. A strong handle would keep the
  /// actor system from ending.
  caf::actor_addr actor;
  /// It interrupts a long step, which a message cannot do.
  std::stop_source stop;
  std::atomic<service_state> state{service_state::off};
  /// The weight of the requests in the mailbox.
  std::atomic<std::size_t> queued{0};
  std::atomic<std::size_t> backlog{0};
  std::atomic<std::uint32_t> restarts{0};
  std::atomic<std::int64_t> last_success_ms{0};
  std::atomic<std::shared_ptr<const service_error>> last_error{
    std::make_shared<const service_error>()};
  /// The starts of the running handler and of the oldest running job.
  std::atomic<clock::time_point> handler_began{never};
  std::atomic<clock::time_point> job_began{never};
  std::atomic<clock::time_point> last_failure{never};
  /// The time in its handlers. Blocking jobs have threads of their own.
  scheduling::busy_time busy;
};

using service_status_ptr = std::shared_ptr<service_status>;

} // namespace jindou::actors
