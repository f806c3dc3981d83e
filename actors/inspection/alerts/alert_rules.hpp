#pragma once

#include "actors/inspection/alerts/cluster/cluster_figures.hpp"
#include "actors/inspection/alerts/cluster/member_trend.hpp"
#include "actors/inspection/alerts/trend.hpp"

#include <array>
#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

/// The alert rules that a node evaluates itself. alerts.def declares them.
namespace jindou::actors::inspection {

/// The queue lengths of one actor pool at one point in time.
struct pool_load {
  std::uint64_t actors = 0;
  /// `queue` is the number of events in all queues of the pool. `longest` is
  /// the number in its longest queue.
  std::int64_t queue = 0;
  std::int64_t longest = 0;
  /// The greatest queue length that any actor now in memory has ever had.
  std::int64_t peak = 0;
  /// The maximum number of events in one queue.
  std::int64_t limit = 0;
};

using pool_loads = std::array<pool_load, 3>;

struct alert {
  /// The name of the rule. Prometheus uses the same name.
  std::string_view rule;
  /// The affected part of the node, for example `channel Distribute`.
  std::string what;
  /// An explanation with the measured value and the threshold, without a final
  /// full stop.
  std::string text;
  /// The time when the rule was first violated, in milliseconds since the Unix
  /// epoch.
  std::int64_t since_ms = 0;
};

/// Returns the metric that counts how often a batch of events was sent to a
/// full queue in the actor pool `x`.
constexpr counter full_queue_of(pool x) {
  if (x == pool::user)
    return counter::user_queue_full;
  return x == pool::channel ? counter::channel_queue_full
                            : counter::pusher_queue_full;
}

/// Problems of the store that raise alerts: corrupt messages, blocked retention
/// and missing backups. `count` is the number of corrupt messages.
struct lost_messages {
  std::size_t count = 0;
  /// A description of the first corrupt message.
  std::string first;
  /// The number of Raft groups in which the removal of old messages is blocked.
  std::size_t held_groups = 0;
  /// The problem with the daily backups, or an empty string if there is none.
  std::string backup_fault = {};
  /// The time for which a write has been hanging, or 0 if none is.
  std::int64_t hanging_s = 0;
};

/// Returns an alert for each rule about the pools or the store that is
/// violated. `minute` holds the metrics of the last minute. Pure.
std::vector<alert> broken_rules(const tally& minute, const pool_loads& loads,
                                const std::array<double, 3>& usual_rates,
                                const lost_messages& lost = {});

/// Returns the alert for the moderators if the oldest of the `open` reports has
/// waited too long.
std::vector<alert> waiting_reports(std::size_t open, std::uint64_t waited_s);

/// Returns an alert for each rule about the cluster that is violated now.
std::vector<alert> broken_rules(const cluster_figures& x);

/// Returns an alert for each member that is unstable or whose job is stuck.
std::vector<alert> broken_rules(const std::vector<member_health>& members);

/// Tracks since when each rule has been violated. An alert becomes active when
/// the violation has lasted for the delay of its rule.
///
/// A rule about a momentary state, such as a missing member, can be violated
/// most of the time but never for long. For such a rule, a pause in the
/// violation does not restart the delay. It only subtracts its own length.
class alert_book {
public:
  struct changes {
    std::vector<alert> begun;
    std::vector<alert> ended;
  };

  /// Returns the alerts that start or end at `now_ms`. `broken` must list all
  /// rules that are violated at that time.
  changes note(std::vector<alert> broken, std::int64_t now_ms);

  /// Returns the active alerts, oldest first.
  std::vector<alert> active() const;

private:
  struct entry {
    alert what;
    bool active = false;
    /// The time in violation, minus the pauses.
    std::int64_t violated_ms = 0;
  };

  std::vector<entry> all_;
  std::int64_t noted_ms_ = 0;
};

} // namespace jindou::actors::inspection
