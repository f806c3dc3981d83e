#pragma once

#include "actors/pools/user/veto.hpp"
#include "actors/services/log_feeds/hook.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

namespace jindou::actors::webhooks {

/// What `msg.before_send` needs of the node. Any thread may call the functions.
struct before_send_parts {
  shared_options config;
  metrics_ptr stats;
  /// It must run all its callbacks on one thread.
  post_fun post;
  /// Puts a batch into the queue of its channel.
  std::function<void(const channel_delivery_ptr&)> deliver;
  std::function<std::int64_t()> steady_ms;
};

/// Returns the function that asks `msg.before_send`. It first asks each channel
/// whether the sender may write to it. It then posts one request for each
/// message that has passed. No channel waits for the back end.
/// Shape: the messages of one call have the same sender.
veto_fun make_before_send(before_send_parts of);

} // namespace jindou::actors::webhooks
