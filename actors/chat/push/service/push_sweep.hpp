#pragma once

#include "actors/services/supervision/service.hpp"
#include "messages/chat/push/push_queries.hpp"
#include "messages/metrics/metrics.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace jindou::actors {

/// Deletes the push registrations that nobody has renewed for 270 days, in the
/// Raft groups that this node leads. They get no push even before that. It also
/// warns of registrations whose provider is off.
class push_sweep {
public:
  /// `providers` are those that are on.
  push_sweep(const service_context& context, metrics_ptr counters,
             std::vector<push_provider> providers)
      : context_(context),
        counters_(std::move(counters)),
        known_(std::move(providers)) {
    // nop
  }

  /// Looks at one page of each group, at most once a minute. With 32 groups,
  /// that covers eleven million registrations a day.
  waiting<void> step(std::uint64_t confirmed_ms);

private:
  waiting<void> look_at_providers();
  void warn_of(const std::set<push_provider>& registered);
  waiting<void> drop(group_id group,
                     const std::vector<command::push_drop>& drops) const;

  const service_context& context_;
  metrics_ptr counters_;
  /// The providers that are on, or of which it has warned.
  std::vector<push_provider> known_;
  bool has_looked_ = false;
  std::map<group_id, push_scan_cursor> cursors_;
  service_context::clock::time_point next_;
};

} // namespace jindou::actors
