#pragma once

#include "actors/node_api/call_loop.hpp"
#include "apps/node/retention/retention_runner.hpp"
#include "messages/log/queries/push_queries.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace jindou::app {

/// Deletes the push registrations that nobody has renewed for 270 days, in the
/// Raft groups that this node leads. They get no push even before that. It also
/// warns of registrations whose provider is off.
class push_sweep {
public:
  /// Looks at one page of each group, at most once a minute. With 32 groups,
  /// that covers eleven million registrations a day.
  void step(const retention_options& options, actors::call_loop& loop);

private:
  void look_at_providers(const retention_options& options,
                         actors::call_loop& loop);
  void warn_of(const std::set<push_provider>& registered);

  /// The providers that are on, or of which it has warned. It is empty until
  /// the first step.
  std::optional<std::vector<push_provider>> known_;
  std::map<group_id, push_scan_cursor> cursors_;
  std::chrono::steady_clock::time_point next_;
};

} // namespace jindou::app
