// Adds the services that find messages, and the gauges of the search index.

#include "apps/node/node_impl.hpp"
#include "apps/node/wiring/search/search_service.hpp"
#include "messages/chat/search/search_payload.hpp"

#include <algorithm>

namespace jindou::app {

namespace {

storage::index_options index_options_of(const option_values& config,
                                        const local_replicas& replicas) {
  const auto& store = replicas.lineage();
  auto now = [] {
    return whole_ms(std::chrono::system_clock::now().time_since_epoch());
  };
  // The index pauses before the store does, so that it causes no rejections.
  auto free_min = config.storage.free_bytes_min;
  return {
    config.node.data_dir,
    store.data_uuid + ' ' + std::to_string(store.restored_at),
    {search::payload_keys(config.search.keys), config.retention.expire_on},
    free_min + std::max<std::uint64_t>(free_min / 4, 64 << 20),
    now,
    [of = replicas.ages()] { return of->confirmed(); },
    [of = replicas.ages()] { return of->now(); }};
}

} // namespace

void node::impl::open_search() {
  auto& health = replicas_->health_to_update();
  // An erasure waits for the index from before the start of the service.
  if (config_->search.on
      || !storage::remove_search_index(config_->node.data_dir))
    health.search_erased_to_ms = 0;
  search_status_ = std::make_shared<const search_status>(
    search_status{.on = config_->search.on});
  port_->index = services_->add<search_service>(
    actors::service_id::search,
    search_parts{config_, index_options_of(*config_, *replicas_), health,
                 stats_, search_status_});
  port_->scans = services_->add<message_scans>(
    actors::service_id::message_scans, config_->node.data_dir);
  auto add = [this](const char* name, const char* help, auto read) {
    stats_->gauge(name, help, "", [this, read] {
      return static_cast<double>(std::invoke(read, *search_status_.load()));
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
