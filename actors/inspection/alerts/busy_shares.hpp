#pragma once

#include "actors/inspection/alerts/alert_rules.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <deque>
#include <memory>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

/// A part of the node that does one thing at a time, so it can be full while
/// most cores are idle.
struct serial_part {
  std::string name;
  std::shared_ptr<const scheduling::busy_time> time;
  /// False if a share of 1 is no sign of overload.
  bool can_overload = true;
};

/// The share of the time, from 0 to 1, for which a `serial_part` has worked.
struct busy_share {
  std::string name;
  /// Between the last two samples, and in the last minute.
  double moment = 0;
  double minute = 0;
  bool can_overload = true;
};

/// Computes the shares from periodic samples. Pure.
class busy_trend {
public:
  explicit busy_trend(std::vector<serial_part> parts = {});

  /// Takes a sample, and returns the shares in the order of the parts.
  std::vector<busy_share> add(scheduling::busy_time::clock::time_point now);

private:
  struct sample {
    scheduling::busy_time::clock::time_point at;
    std::vector<std::chrono::microseconds> totals = {};
  };

  double share_since(const sample& from, std::size_t part) const;

  std::vector<serial_part> parts_;
  /// The oldest is first.
  std::deque<sample> samples_;
};

/// Returns an alert for each part that was nearly always busy. Pure.
std::vector<alert> busy_alerts(const std::vector<busy_share>& all);

} // namespace jindou::actors::inspection
