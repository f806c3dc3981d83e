#pragma once

#include "actors/services/push_notifications/providers/push_job.hpp"

#include <memory>

namespace jindou {
class metrics;
} // namespace jindou

namespace jindou::actors::device_push::providers {

struct provider_settings;

/// Sends pushes on a thread of its own. Each provider has its own connections,
/// which it shares neither with the others nor with the webhooks.
class push_sender {
public:
  /// `now_ms` returns the time for tokens, in ms since 1970. Web Push gets
  /// `connections`, and FCM gets one more for its token.
  push_sender(provider_settings settings, std::shared_ptr<metrics> stats,
              std::function<std::int64_t()> now_ms, std::size_t connections);
  push_sender(const push_sender&) = delete;
  ~push_sender();

  /// After the sender is destroyed, the returned function drops all jobs.
  send_fun entrance() const;

  /// Uses other keys and new connections for all later attempts. Thread-safe.
  void use(provider_settings settings) const;

private:
  class worker;

  std::unique_ptr<worker> worker_;
};

} // namespace jindou::actors::device_push::providers
