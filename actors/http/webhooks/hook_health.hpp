#pragma once

#include "actors/http/webhooks/destinations.hpp"
#include "actors/log_limit.hpp"
#include "actors/recording/webhook_state.hpp"
#include "messages/metrics/metrics.hpp"

#include <map>
#include <mutex>
#include <vector>

namespace jindou::actors::webhooks {

/// What operators get to know: counts, logs and shows how each hook does. Any
/// thread.
class hook_health {
public:
  hook_health(const destinations& all, metrics_ptr stats);

  void note(hook which, const response& x, std::int64_t now_ms);
  void note(hook which, webhook_backlog x);

  /// One that is off has none.
  webhook_backlog backlog_of(hook which) const;

  /// Of those that are on.
  std::vector<webhook_state> states() const;

private:
  struct entry {
    webhook_state shown;
    log_limit warnings{60'000};
    bool warned = false;
  };

  metrics_ptr stats_;
  mutable std::mutex mx_;
  std::map<hook, entry> all_;
};

} // namespace jindou::actors::webhooks
