#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "actors/chat/push/service/push_work.hpp"

#include <map>

namespace jindou::actors::device_push {

/// Returns the destination of the pushes to `x`.
push_destination destination_of(const push_registration& x);

/// Returns how many connections Web Push may have, and how many FCM, in a
/// process with these limits. Pure.
/// Units: `memory_limit` is in bytes, and `files` counts descriptors.
std::size_t provider_connections_max(std::uint64_t memory_limit,
                                     std::uint64_t files);

/// Decides how many requests each destination gets at a time. That number, its
/// *window*, grows while the destination keeps up, and shrinks while it does
/// not. Times are those of the steady clock. Pure.
class request_limits {
public:
  /// A destination that is down still gets this many, to find its recovery.
  static constexpr std::size_t window_min = 4;

  /// After an overload, a window grows only slowly for this long.
  static constexpr std::int64_t caution_ms = 10'000;

  /// The hosts of Web Push share `connections`. FCM has as many.
  request_limits(std::size_t connections, std::size_t webhook_requests);

  /// An eighth of each window is only for the pushes that go first.
  bool has_room(const push_destination& to, bool goes_first) const;

  /// True if at least half of the window is in use.
  bool is_crowded(const push_destination& to) const;

  /// Each `begin` needs an `end` with the same arguments.
  void begin(const push_destination& to, bool goes_first);
  void end(const push_destination& to, bool goes_first);

  /// Adapts the window to a response. Call it before `end`. `has_backlog` says
  /// that pushes to this destination wait for a free request.
  void learn(const push_destination& to, const providers::outcome& got,
             std::int64_t now_ms, bool has_backlog = false);

private:
  struct usage {
    double window = 0;
    std::size_t running = 0;
    /// The running requests that do not go first.
    std::size_t others = 0;
    std::int64_t cautious_until_ms = INT64_MIN;
  };

  std::size_t most_of(push_provider x) const;
  usage usage_of(const push_destination& to) const;
  std::size_t window_of(push_provider at, const usage& x) const;

  std::size_t connections_;
  std::size_t webhook_requests_;
  std::size_t web_running_ = 0;
  std::map<push_destination, usage> all_;
};

} // namespace jindou::actors::device_push
