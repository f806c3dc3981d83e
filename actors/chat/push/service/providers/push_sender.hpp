#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "messages/scheduling/busy_time.hpp"

#include <memory>
#include <vector>

namespace jindou {
class metrics;
} // namespace jindou

namespace jindou::actors::device_push::providers {

struct provider_settings;

/// Sends pushes on threads of its own. Each provider has its own connections,
/// which it shares neither with the others nor with the webhooks. Web Push
/// encrypts each push, so it uses all threads. APNs and FCM use the first one.
class push_sender {
public:
  /// `now_ms` returns the time for tokens, in ms since 1970. Web Push gets
  /// `connections`, and FCM gets one more for its token. `threads` has an entry
  /// for each thread, which gets its processor time unless it is null.
  push_sender(const provider_settings& settings,
              const std::shared_ptr<metrics>& stats,
              const std::function<std::int64_t()>& now_ms,
              std::size_t connections,
              const std::vector<scheduling::busy_time_ptr>& threads
              = {nullptr});
  push_sender(const push_sender&) = delete;
  ~push_sender();

  /// After the sender is destroyed, the returned function drops all jobs.
  send_fun entrance() const;

  /// Uses other keys and new connections for all later attempts. Thread-safe.
  void use(const provider_settings& settings) const;

private:
  class worker;

  std::vector<std::unique_ptr<worker>> workers_;
};

} // namespace jindou::actors::device_push::providers
