// Registers the gauges that a node exposes to Prometheus.

#include "actors/inspection/alerts/queue_loads.hpp"
#include "actors/session/recv_memory.hpp"
#include "actors/steady_ms.hpp"
#include "apps/node/monitoring/cluster_gauges.hpp"
#include "apps/node/node_impl.hpp"
#include "storage/schema.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <string>

namespace jindou::app {

namespace {

namespace inspection = actors::inspection;

/// Caches the queue sizes of the pools for 500 ms, so that all gauges of one
/// scrape share one measurement. Measuring is slow when there are many actors.
class recent_loads {
public:
  explicit recent_loads(std::function<inspection::pool_loads()> look)
      : look_(std::move(look)) {
    // nop
  }

  const inspection::pool_load& of(pool which) {
    constexpr std::int64_t validity_ms = 500;
    if (auto now = actors::steady_ms(); now - looked_ms_ > validity_ms) {
      last_ = look_();
      looked_ms_ = now;
    }
    return last_[static_cast<std::size_t>(which)];
  }

private:
  std::function<inspection::pool_loads()> look_;
  std::int64_t looked_ms_ = 0;
  inspection::pool_loads last_{};
};

void add_version_gauge(metrics& to) {
  to.gauge("jindou_build_info", "Versions of the program and of its store.",
           fmt::format(R"(version="{}",store_format="{}")", configs::version,
                       storage::schema::version),
           [] { return 1.0; });
}

} // namespace

/// Registers the gauges of the actor pools. Their cache needs no lock, because
/// only the HTTP thread reads the gauges.
void node::impl::add_pool_gauges() {
  auto loads = std::make_shared<recent_loads>(
    [this] { return inspection::loads_of(*users_, *channels_, *pushers_); });
  auto add = [&](const char* name, const char* help, auto member) {
    for (auto which : {pool::user, pool::channel, pool::pusher})
      stats_->gauge(name, help,
                    "pool=\"" + std::string{to_string(which)} + "\"",
                    [loads, which, member] {
                      return static_cast<double>(loads->of(which).*member);
                    });
  };
  using inspection::pool_load;
  add("jindou_actors", "Living actors of a pool.", &pool_load::actors);
  add("jindou_queue_depth", "Events that wait in a pool.", &pool_load::queue);
  add("jindou_queue_longest", "Events that wait for one actor, at most.",
      &pool_load::longest);
  add("jindou_queue_limit", "Events that may wait for one actor.",
      &pool_load::limit);
}

/// Registers gauges under the names that WuKongIM v2 uses, so that existing
/// dashboards keep working.
void node::impl::add_known_gauges() {
  auto add
    = [this](const char* name, const std::function<std::size_t()>& read) {
        stats_->gauge(name, "As WuKongIM v2 names it.", "",
                      [read] { return static_cast<double>(read()); });
      };
  add("app_conn_count", [this] { return gateway_->connection_count(); });
  add("app_online_user_count", [this] { return sessions_->user_count(); });
  add("app_online_device_count", [this] { return sessions_->session_count(); });
}

void node::impl::add_gauges() {
  add_known_gauges();
  add_pool_gauges();
  add_version_gauge(*stats_);
  backup_scheduler_->add_gauges(*stats_);
  certificates_.add_gauges(*stats_);
  add_raft_gauges(*stats_, replicas_->host());
  auto others = peer::member_ids(config_->cluster.members);
  if (std::erase(others, replicas_->node()) != 0)
    add_member_gauges(*stats_, replicas_->host(), peers_, others);
  auto add = [this](const char* name, const char* help, const char* labels,
                    std::function<double()> read) {
    stats_->gauge(name, help, labels, std::move(read));
  };
  auto as_double = [](auto x) { return static_cast<double>(x); };
  add("jindou_store_free_bytes", "Free space of the disk of the store.", "",
      [=, this] { return as_double(replicas_->health().free_bytes.load()); });
  add("jindou_store_full", "1: the store takes no new messages.", "",
      [=, this] { return replicas_->health().no_space ? 1.0 : 0.0; });
  add(
    "jindou_retention_held_groups", "Groups that may not remove yet.", "",
    [=, this] { return as_double(replicas_->health().retention_held.load()); });
  add("jindou_erased_timestamp_seconds",
      "What retention removed before then has left this store.", "", [=, this] {
        return as_double(replicas_->health().erased_to_ms.load()) / 1'000;
      });
  add("jindou_groups_damaged", "Groups that a damaged replica ended.", "",
      [=, this] {
        return as_double(replicas_->condition().damaged_groups().size());
      });
  add("jindou_messages_damaged", "Messages that cannot be read any more.", "",
      [=, book = replicas_->damaged_messages()] {
        return as_double(book->size());
      });
  add("jindou_connections", "Open client connections.", "",
      [=, this] { return as_double(gateway_->connection_count()); });
  add("jindou_recv_bytes", "Messages that wait for clients or their RECVACK.",
      "", [=] { return as_double(actors::recv_memory::bytes()); });
  add("jindou_sessions", "Logged-in sessions.", "",
      [=, this] { return as_double(sessions_->session_count()); });
  add("jindou_online_users", "Users with a session.", "",
      [=, this] { return as_double(sessions_->user_count()); });
}

} // namespace jindou::app
