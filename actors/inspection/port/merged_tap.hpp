#pragma once

#include "actors/inspection/port/merged_table.hpp"

#include <chrono>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace jindou::actors::inspection {

/// One request of a `tap` that watches several nodes. Pure.
/// Each node orders its events by its own steady clock, so each has its own
/// position. No node keeps state between requests. The positions travel in the
/// option `--positions` of the next command line, as in `1:500,2:730s`. The
/// suffix `s` marks a node that was already reported as silent.
class merged_tap {
public:
  /// `now_us` is the steady clock of this node.
  merged_tap(request asked, std::int64_t now_us);

  /// Returns the command line that fetches the new events of `node`.
  std::string line_for(node_id node) const;

  /// Merges the responses, sorted by wall clock time. A node gets one extra row
  /// when it becomes silent. It keeps its position, so that its events appear
  /// when it responds again.
  table merge(std::vector<node_answer> all) const;

private:
  struct position {
    std::int64_t after_us = 0;
    bool silent = false;
  };

  position position_of(node_id node) const;
  std::string next_line(const std::vector<node_answer>& all,
                        std::int64_t events_left) const;

  request asked_;
  std::int64_t now_us_;
  std::map<node_id, position> positions_;
};

} // namespace jindou::actors::inspection
