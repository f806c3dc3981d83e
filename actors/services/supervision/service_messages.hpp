#pragma once

// The messages of `service_actor` and `supervisor_actor`.

#include "actors/services/supervision/service_status.hpp"
#include "actors/services/supervision/settling.hpp"
#include "messages/basics/reply.hpp"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>

namespace jindou::actors {

class service;

struct service_order {
  enum class kind : std::uint8_t { start, stop, settle };

  kind what;
  /// It gets a response when the service is running, or has stopped.
  reply_ptr<void> done = nullptr;
  /// A stop cuts `service::finish` short at this time.
  std::chrono::steady_clock::time_point deadline = {};
  /// Only for `settle`. A service that is not running drops the reply.
  settle_goal goal = {};
  reply_ptr<settle_result> settled = nullptr;
};

struct service_request {
  std::function<void(service&)> run;
  /// Its share of `service_row::mailbox_max`.
  std::size_t weight = 1;
  /// If true, it is kept while the service is not running.
  bool waits = false;
};

struct service_response {
  /// The run of the service that waits for it. Each restart begins a new run.
  std::uint32_t run;
  std::function<void()> resume;
  /// The number of the blocking job that has ended, or 0.
  std::uint64_t job = 0;
};

struct service_failure {
  service_status_ptr of;
  std::string cause;
};

} // namespace jindou::actors
