// Starts the search index of a node, and registers its gauges.

#include "apps/node/node_impl.hpp"
#include "apps/node/search/search_service.hpp"

namespace jindou::app {

void node::impl::open_search() {
  if (config_->search.on)
    search_ = std::make_shared<search_service>(config_, *replicas_, stats_);
  else if (!storage::remove_search_index(config_->node.data_dir))
    replicas_->health_to_update().search_erased_to_ms = 0;
  port_->index = search_.get();
  auto add = [this](const char* name, const char* help, auto read) {
    stats_->gauge(name, help, "", [this, read] {
      return static_cast<double>(
        std::invoke(read, search_ ? search_->status() : search_status{}));
    });
  };
  add("jindou_search_incomplete",
      "1 while the search index of this node is being built or cannot keep up. "
      "Otherwise 0, also if search.on is false.",
      [](const search_status& x) { return x.on && !x.complete; });
  add("jindou_search_lag_entries",
      "Number of applied log entries that the search index of this node has "
      "not read yet.",
      &search_status::lag);
  add("jindou_search_index_bytes",
      "Size in bytes of the files of this node's search index.",
      &search_status::bytes);
}

} // namespace jindou::app
