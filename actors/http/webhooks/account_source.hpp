#pragma once

#include "actors/http/webhooks/backoff.hpp"
#include "actors/http/webhooks/feed.hpp"
#include "actors/system_accounts.hpp"

namespace jindou::actors::webhooks {

/// `getSystemUIDs`: asks the data source at the start and then now and again.
/// Its last good answer stays in force.
class account_source final : public feed {
public:
  /// Nobody else changes `to`.
  account_source(const feed_services& services,
                 std::shared_ptr<system_accounts> to)
      : services_(services), accounts_(std::move(to)) {
    // nop
  }

  void step(bool stopping) override;

  bool started() const override {
    return heard_;
  }

  bool drained() const override {
    return true;
  }

private:
  bool take(const response& x);

  const feed_services& services_;
  std::shared_ptr<system_accounts> accounts_;
  std::int64_t next_ms_ = 0;
  backoff pause_;
  bool asking_ = false;
  bool heard_ = false;
  bool warned_ = false;
};

} // namespace jindou::actors::webhooks
