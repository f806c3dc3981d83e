#pragma once

#include "actors/basics/recording/user_history.hpp"
#include "actors/chat/conversations/badge_walk.hpp"
#include "actors/chat/push/service/providers/push_job.hpp"
#include "actors/chat/push/service/push_rules.hpp"
#include "actors/chat/push/service/push_stats.hpp"
#include "actors/chat/push/service/updates/change_inbox.hpp"
#include "actors/services/log_feeds/feed.hpp"

namespace jindou::actors::device_push {

/// The parts of the node that only the pushes use. They outlive a restart of
/// the service.
struct push_parts {
  /// True if the user has a connection to any node.
  std::function<bool(std::string_view uid)> is_connected;
  /// It is null if only the provider `webhook` is on.
  providers::send_fun send;
  /// Says which providers are on, in the order of `push_provider`.
  std::array<bool, push_provider_names.size()> is_on{};
  user_history_ptr history = no_user_history();
  std::shared_ptr<push_stats> stats = std::make_shared<push_stats>();
  std::shared_ptr<change_inbox> changes = std::make_shared<change_inbox>();
  /// See `provider_connections_max`.
  std::size_t connections_max = 64;
  /// A check runs this many of its long queries at a time, about one for each
  /// applier. The batches and the number of checks grow with it.
  std::size_t parallel_reads = 1;
};

/// Everything through which the pushes reach the node and the providers.
struct push_services : push_parts {
  const webhooks::feed_services& feeds;
  /// Only the thread of `feeds.loop` uses it.
  mutable badge_memory long_lists = {};

  push_time now() const {
    return {feeds.steady_ms(), feeds.now_ms()};
  }

  /// Begins a call of the node API with the usual deadline.
  node_call call() const {
    return {*feeds.port, feeds.loop};
  }

  /// Count a skipped push or an attempt, and add it to the user's history.
  void note(const chat_push& of, const skipped_pushes& all) const;
  void note(const chat_push& of, skip_cause why) const;
  void note(const chat_push& of, push_result result,
            const providers::outcome& response,
            std::uint64_t erasures_before) const;
};

} // namespace jindou::actors::device_push
