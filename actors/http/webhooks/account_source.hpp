#pragma once

#include "actors/basics/control_state/system_accounts.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/services/log_feeds/feed.hpp"

namespace jindou::actors::webhooks {

/// Loads the system accounts from the data source with the `getSystemUIDs`
/// request, at startup and then periodically. If a request fails, the last
/// valid list stays in use.
class account_source final : public feed {
public:
  /// Writes the accounts to `to`, which no other code may change.
  account_source(const feed_services& services,
                 std::shared_ptr<system_accounts> to)
      : services_(services), accounts_(std::move(to)) {
    // nop
  }

  void step(bool stopping) override;

  bool started() const override {
    return first_attempt_done_;
  }

  bool drained() const override {
    return true;
  }

private:
  bool take(const response& x);

  const feed_services& services_;
  std::shared_ptr<system_accounts> accounts_;
  std::int64_t next_ms_ = 0;
  retry_pace pace_;
  bool asking_ = false;
  bool first_attempt_done_ = false;
  bool warned_ = false;
};

} // namespace jindou::actors::webhooks
