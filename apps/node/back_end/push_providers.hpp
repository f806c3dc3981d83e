#pragma once

#include "actors/chat/push/service/providers/push_sender.hpp"
#include "apps/node/start/start_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/options.hpp"

namespace jindou::app {

/// Checks the options and files of the push providers. It accepts a missing
/// `push.web-key-file`, because the start creates that file.
result<void, start_error> check_push_providers(const option_values& x);

/// Returns the number of connections that Web Push may have, and also FCM.
std::size_t connections_per_provider(const option_values& x);

/// Returns the number of connections that the push providers can have.
std::size_t push_connections_max(const option_values& x);

/// Reads the files of Web Push, APNs and FCM, and owns the threads that call
/// these providers.
class push_providers {
public:
  /// Starts the threads if a provider is on. `push_sender` explains the
  /// arguments.
  result<void, start_error>
  open(const option_values& x, const std::shared_ptr<metrics>& stats,
       const std::function<std::int64_t()>& now_ms,
       const std::vector<scheduling::busy_time_ptr>& threads);

  /// Reads the files again. After an error, the previous keys stay in use.
  result<void, start_error> reload(const option_values& chosen) const;

  /// Returns null if no provider is on.
  actors::device_push::providers::send_fun sender() const {
    return sender_ ? sender_->entrance() : nullptr;
  }

  void close() {
    sender_ = nullptr;
  }

private:
  std::unique_ptr<actors::device_push::providers::push_sender> sender_;
  /// The path and the content of the web key file at the start. Another key
  /// would invalidate all subscriptions, so a reload does not change it.
  std::pair<std::string, std::string> web_key_;
};

} // namespace jindou::app
