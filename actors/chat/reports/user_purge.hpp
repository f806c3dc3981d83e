#pragma once

#include "actors/chat/reports/report.hpp"
#include "actors/node_api/node_call.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstddef>
#include <cstdint>

/// The action `purge`, which removes what a reported user has published.
namespace jindou::actors {

/// A purge covers the messages from so long before the report on: 7 days.
constexpr std::uint64_t purged_age_ms = 7ULL * 24 * 3'600'000;

/// What one call may still do, so that it ends before its write deadline.
struct purge_budget {
  std::size_t deletions = 1'000;
  std::size_t reads = 100'000;

  bool is_used() const {
    return deletions == 0 || reads == 0;
  }
};

struct purged_user {
  std::size_t messages = 0;
  /// True if another call can find more.
  bool has_more = false;
};

/// Deletes the recent messages of the user `x.target` in the chats that the
/// user has, has left or has watched, revokes the user's recent uploads, and
/// clears the user's name and picture. The claims of the last JWT stay stored,
/// so that the same claims do not set them again.
waiting<result<purged_user>> purge_user(node_call& call, metrics& stats,
                                        const report& x, purge_budget& budget);

} // namespace jindou::actors
