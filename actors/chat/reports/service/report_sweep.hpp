#pragma once

#include "actors/services/supervision/service.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstddef>
#include <cstdint>

namespace jindou::actors {

/// The open reports of all groups, for the metrics and the alert.
struct open_report_count {
  std::size_t reports = 0;
  std::uint64_t oldest_waited_s = 0;
};

/// Deletes the reports that have expired at `confirmed_ms`, in the Raft groups
/// that this node leads, and counts the open ones. After a failure, the next
/// call finds the same reports again.
waiting<open_report_count> sweep_reports(const service_context& context,
                                         metrics& counters,
                                         std::uint64_t confirmed_ms);

} // namespace jindou::actors
