#pragma once

#include "actors/basics/recording/push_test.hpp"
#include "actors/services/log_feeds/feed.hpp"
#include "apps/node/back_end/push_providers.hpp"
#include "apps/node/back_end/webhook_wiring.hpp"

namespace jindou::actors::device_push {
class push_service;
class push_stats;
} // namespace jindou::actors::device_push

namespace jindou::app {

/// Connects the pushes to devices with their providers, the metrics, the alert
/// and the shell.
class device_pushes {
public:
  /// Adds the metrics, and opens the providers that the node calls itself.
  /// `has_webhook` is true if the provider `webhook` is on.
  result<void, start_error> open(const back_end::parts& of, bool has_webhook);

  bool is_on() const {
    return has_webhook_ || providers_.sender() != nullptr;
  }

  /// Adds the service `push`, which starts at `at_start` if it has no position.
  void add_service(const back_end::parts& of,
                   actors::webhooks::feed_services feeds,
                   std::vector<log_cursor> at_start);

  /// See `feed_service::drain`. Without the service, it drops `done`.
  void drain(reply_ptr<void> done) const;

  void attach(actors::inspection::watch& to) const;

  /// It is empty without the service.
  actors::push_test_fun test() const;

  push_providers& providers() {
    return providers_;
  }

private:
  push_providers providers_;
  std::shared_ptr<actors::device_push::push_stats> stats_;
  actors::service_handle<actors::device_push::push_service> service_;
  bool has_webhook_ = false;
};

} // namespace jindou::app
