#pragma once

#include "apps/node/search/applier_source.hpp"
#include "apps/node/search/search_turns.hpp"
#include "messages/options.hpp"
#include "storage/search/search_index.hpp"

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>

namespace jindou::app {

class local_replicas;

/// Runs the search index on its own thread. Searches and background work take
/// turns there, so they share one connection and one page cache. Any thread may
/// call the functions. Destroy it before the replicas stop.
class search_service {
public:
  search_service(const shared_options& config, local_replicas& replicas,
                 metrics_ptr counters);

  /// Queues a search, or rejects it. It does not block.
  void ask(text_search x);

  search_status status() const;

private:
  using clock = std::chrono::steady_clock;

  void run(const std::stop_token& stop);
  std::optional<queued_search> take(const std::stop_token& stop,
                                    clock::time_point until);
  void serve(queued_search x, const std::stop_token& stop);
  actors::rate user_share(const std::string& uid) const;

  shared_options config_;
  metrics_ptr counters_;
  applier_source source_;
  storage::search_index index_;
  mutable std::mutex mutex_;
  std::condition_variable_any wake_;
  search_turns turns_;
  search_status status_ = index_.status();
  std::jthread thread_;
};

} // namespace jindou::app
