#pragma once

#include "messages/metrics.hpp"

#include <chrono>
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

/// Writes all counters, handler durations, gauges and what the kernel says of
/// this process in the text form of Prometheus.
std::string metrics_page(const metrics& from);

} // namespace jindou::actors::http
