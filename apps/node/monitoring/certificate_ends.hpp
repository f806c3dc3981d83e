#pragma once

#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <string_view>
#include <utility>

namespace jindou::app {

/// When the certificates end that the node works with. A file is read when the
/// node takes it, not at a scrape: a renewal without a reload must not look
/// done.
class certificate_ends {
public:
  explicit certificate_ends(shared_options config)
      : config_(std::move(config)) {
    // nop
  }

  /// Reads all files, and adds a gauge for each.
  void add_gauges(metrics& to);

  /// The node has taken the files of this section of the options anew.
  void read(std::string_view section);

private:
  shared_options config_;
  std::array<std::atomic<std::int64_t>, 5> ends_{};
};

} // namespace jindou::app
