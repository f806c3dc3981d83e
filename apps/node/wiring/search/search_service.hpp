#pragma once

#include "actors/services/supervision/service.hpp"
#include "apps/node/wiring/search/applier_source.hpp"
#include "apps/node/wiring/search/search_turns.hpp"
#include "messages/options.hpp"
#include "storage/chat/search/search_index.hpp"

#include <atomic>
#include <chrono>
#include <cstdint>
#include <memory>
#include <string>

namespace jindou::app {

/// The latest status of the index, for the metrics and the shell.
using published_search_status
  = std::atomic<std::shared_ptr<const search_status>>;

struct search_parts {
  shared_options config;
  storage::index_options index;
  storage::store_health& health;
  metrics_ptr counters;
  published_search_status& status;
};

/// Runs the search index. Searches and background work take turns in one
/// coroutine, so they share one connection and one page cache.
class search_service final : public actors::service {
public:
  search_service(actors::service_context& context, search_parts parts);

  actors::waiting<void> run() override;
  actors::waiting<void> finish() override;

  /// Queues a search, or rejects it.
  void ask(text_search x);

private:
  using clock = std::chrono::steady_clock;

  actors::waiting<void> serve(queued_search x);
  actors::waiting<bool> update_index(clock::time_point end);
  void publish();
  actors::rate user_share(const std::string& uid) const;
  std::int64_t now_ms() const;

  actors::service_context& context_;
  search_parts parts_;
  applier_source source_;
  storage::search_index index_;
  search_turns turns_;
};

} // namespace jindou::app
