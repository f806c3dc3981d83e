#pragma once

#include "actors/inspection/alerts/setup_alerts.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>
#include <utility>
#include <vector>

namespace jindou::app {

/// Tracks the expiry times of the certificates that the node uses. It reads a
/// file when the node loads it, not when the metrics are scraped. Otherwise a
/// renewed file would hide that the node still uses the old certificate.
class certificate_ends {
public:
  explicit certificate_ends(shared_options config)
      : config_(std::move(config)) {
    // nop
  }

  /// Reads all certificate files, and registers one gauge for each.
  void add_gauges(metrics& to);

  /// Reads the certificate files of one option section, such as "gateway",
  /// again. Call it after the node has reloaded these files.
  void read(std::string_view section);

  /// Returns the alerts about certificates that expire soon. Any thread may
  /// call it.
  std::vector<actors::inspection::alert> alerts() const;

private:
  shared_options config_;
  std::array<std::atomic<std::int64_t>, 5> ends_{};
};

} // namespace jindou::app
