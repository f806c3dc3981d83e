#pragma once

#include "messages/metrics/metrics.hpp"

#include <chrono>
#include <optional>
#include <string>

namespace jindou::actors::http {

/// How many files the process has open. Every connection is one and counting
/// walks over all of them, so a number stands for 10 s.
class open_files {
public:
  double count(std::chrono::steady_clock::time_point now);

private:
  double last_ = 0;
  std::chrono::steady_clock::time_point again_at_{};
};

/// What the kernel says of this process.
struct process_figures {
  double resident_bytes = 0;
  double start_seconds = 0; // since 1970
  double cpu_seconds = 0;
};

std::optional<process_figures> read_process();

/// Writes all counters, handler durations, gauges and what the kernel says of
/// this process in the text form of Prometheus.
std::string metrics_page(const metrics& from);

} // namespace jindou::actors::http
