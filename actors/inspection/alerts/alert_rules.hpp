#pragma once

#include "actors/inspection/alerts/cluster_figures.hpp"
#include "actors/inspection/alerts/trend.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// What is wrong with a node. The same rules, under the same names, stand in
/// configs/alerts.rules.yml for Prometheus.
namespace jindou::actors::inspection {

/// The queues of one pool at one moment.
struct pool_load {
  std::uint64_t actors = 0;
  /// Events of all queues together, and of the longest one.
  std::int64_t queue = 0;
  std::int64_t longest = 0;
  /// The longest that a living actor has had.
  std::int64_t peak = 0;
  /// Places in one queue.
  std::int64_t limit = 0;
};

using pool_loads = std::array<pool_load, 3>;

struct alert {
  /// As Prometheus names it.
  std::string_view rule;
  /// `channel Distribute`.
  std::string what;
  /// What is the case, and the bound: a sentence without its dot.
  std::string text;
  /// Wall clock, milliseconds since 1970.
  std::int64_t since_ms = 0;
};

/// Batches that met a full queue of this pool.
constexpr counter full_queue_of(pool x) {
  if (x == pool::user)
    return counter::user_queue_full;
  return x == pool::channel ? counter::channel_queue_full
                            : counter::pusher_queue_full;
}

/// Messages of the store that are damaged, should be gone, or lack a backup.
struct lost_messages {
  std::size_t count = 0;
  /// Names one of them.
  std::string first;
  /// Groups in which retention waits.
  std::size_t held_groups = 0;
  /// What is wrong with the daily backups.
  std::string backup_fault = {};
};

/// What the rules say of the last minute. Pure.
std::vector<alert> broken_rules(const tally& minute, const pool_loads& loads,
                                const std::array<double, 3>& usual_rates,
                                const lost_messages& lost = {});

/// What they say of the cluster now.
std::vector<alert> broken_rules(const cluster_figures& x);

/// Notes since when each rule is broken, and for how long it must be.
class alert_book {
public:
  struct changes {
    std::vector<alert> begun;
    std::vector<alert> ended;
  };

  /// `broken` are all that are broken at `now_ms`.
  changes note(std::vector<alert> broken, std::int64_t now_ms);

  /// Those that count, the oldest first.
  std::vector<alert> active() const;

private:
  struct entry {
    alert what;
    bool active = false;
  };

  std::vector<entry> all_;
};

} // namespace jindou::actors::inspection
