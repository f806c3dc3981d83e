#pragma once

#include "messages/log/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/raft/cache_validity.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <string_view>

namespace jindou::actors {

class session_table;

/// Ends the sessions that a member of a cluster must not keep: those whose
/// right the log takes away, whichever node was asked and whichever link is
/// down, and all while it does not serve.
class evictions {
public:
  evictions(std::shared_ptr<const session_table> sessions,
            std::shared_ptr<const cache_validity> node, metrics_ptr stats);

  /// In the thread of the applier, before it answers another read: who logs in
  /// with the new token is not in the table yet.
  void on_applied(const command::any& x);

  /// Rises before sessions of `uid` are ended that way, and seldom else. A
  /// log-in compares it before its view and once it is in the table.
  std::uint32_t count_of(std::string_view uid) const;

  /// One thread at a time.
  void on_tick(std::int64_t steady_ms);

private:
  std::shared_ptr<const session_table> sessions_;
  std::shared_ptr<const cache_validity> validity_;
  metrics_ptr stats_;
  /// By the hash of the uid. Not the versions of slots: a long change of a list
  /// moves those all the time.
  std::array<std::atomic<std::uint32_t>, 4'096> counts_{};
  std::int64_t next_walk_ms_ = INT64_MIN;
};

} // namespace jindou::actors
