// Registers the gauges that a node exposes to Prometheus.

#include "actors/basics/steady_ms.hpp"
#include "actors/inspection/census/queue_loads.hpp"
#include "actors/sessions/recv_memory.hpp"
#include "apps/node/monitoring/cluster_gauges.hpp"
#include "apps/node/monitoring/service_gauges.hpp"
#include "apps/node/node_impl.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/scheduling/scheduler.hpp"
#include "storage/schema/schema.hpp"
#include "storage/start/damage_list.hpp"
#include "storage/store_health.hpp"

#include <ctime>
#include <memory>
#include <string>
#include <utility>

namespace jindou::app {

namespace {

struct file_gauge_adder {
  metrics& to;
  const std::shared_ptr<const file_status>& of;

  void operator()(const char* name, const char* help, auto member) const {
    to.gauge(name, help, "", [status = of, member] {
      return static_cast<double>(((*status).*member).load());
    });
  }
};

void add_missing_file_gauges(const file_gauge_adder& add) {
  add("jindou_files_missing",
      "Number of files with a live hold that the last backup has found missing "
      "or damaged in files.dir, and has taken from an earlier backup.",
      &file_status::missing_files);
  add("jindou_files_lost",
      "Number of files in use that the last backup has found missing or "
      "damaged in files.dir, and that no backup has.",
      &file_status::lost_files);
  add("jindou_files_newly_lost",
      "1 for a day after jindou_files_lost has risen. Otherwise 0.",
      &file_status::has_new_loss);
}

/// Registers the gauges of the stored files and of their deletion.
void add_file_gauges(metrics& to,
                     const std::shared_ptr<const file_status>& of) {
  const file_gauge_adder add{to, of};
  add("jindou_files",
      "Number of announced uploads whose files are not deleted, without "
      "unmanaged "
      "files. All nodes count the same files.",
      &file_status::files);
  add("jindou_files_bytes",
      "Announced size in bytes of the files that jindou_files counts.",
      &file_status::bytes);
  add("jindou_files_full",
      "1 while the node rejects uploads, because the disk of files.dir has too "
      "little free space. Otherwise 0.",
      &file_status::is_full);
  add("jindou_file_deletions_waiting",
      "Number of holds whose files could be deleted now. It counts at most "
      "1,000 in each Raft group.",
      &file_status::waiting_deletions);
  add("jindou_file_deletion_oldest_seconds",
      "Time in seconds for which the oldest deletion of a file has waited.",
      &file_status::deletion_waited_s);
  add_missing_file_gauges(add);
  using enum deletion_pause;
  for (const auto& [pause, reason] : {std::pair{no_delete_url, "no_delete_url"},
                                      std::pair{by_operator, "operator"},
                                      std::pair{after_restore, "restore"}})
    to.gauge("jindou_file_deletion_paused",
             "1 while no file is deleted for this reason. The label reason is "
             "no_delete_url, operator or restore.",
             "reason=\"" + std::string{reason} + '"',
             [of, why = pause] { return of->pause == why ? 1.0 : 0.0; });
}

namespace inspection = actors::inspection;

/// Caches the queue sizes of the user, channel and pusher actors for 500 ms, so
/// that all gauges of one scrape share one measurement. Measuring is slow when
/// there are many actors.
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

void add_scheduler_gauge(metrics& to, caf::actor_system* system) {
  to.gauge("jindou_scheduler_rescues_total",
           "Times that the node moved waiting actors or sockets to another "
           "thread, because their thread made no progress for 10 ms. The cause "
           "is a slow handler or a machine without idle cores.",
           "", [system] {
             return static_cast<double>(scheduling::rescues_of(*system));
           });
}

void add_user_history_gauge(metrics& to, const actors::user_history_ptr& of) {
  to.gauge("jindou_user_history_bytes",
           "Memory that the recent logins, disconnects and rejected requests "
           "of users take. inspection.user-history-bytes-max limits it.",
           "", [of] { return static_cast<double>(of->bytes()); });
}

void add_version_gauge(metrics& to) {
  to.gauge("jindou_build_info",
           "Always 1. The label version is the version of jindou, and "
           "store_format is the newest store format that this version "
           "supports. The store of a cluster member keeps its older format "
           "until the upgrade is finalized.",
           fmt::format(R"(version="{}",store_format="{}")", configs::version,
                       storage::schema::version),
           [] { return 1.0; });
}

void add_corruption_gauges(metrics& to, const local_replicas* replicas) {
  to.gauge("jindou_groups_damaged",
           "Number of Raft groups whose replica on this node is corrupt and "
           "out of service.",
           "", [replicas] {
             return static_cast<double>(
               replicas->condition().damaged_groups().size());
           });
  to.gauge("jindou_messages_damaged",
           "Number of messages in this node's store that are known to be "
           "corrupt and cannot be read.",
           "", [book = replicas->damaged_messages()] {
             return static_cast<double>(book->size());
           });
}

void add_report_gauges(metrics& to, const local_replicas* replicas) {
  to.gauge("jindou_reports_open",
           "Number of reports that wait for a moderator. It counts at most "
           "1,000 in each Raft group. All nodes of a cluster count the same "
           "reports.",
           "", [replicas] {
             return static_cast<double>(replicas->health().open_reports.load());
           });
  to.gauge("jindou_reports_oldest_seconds",
           "Time in seconds for which the oldest open report has waited for a "
           "moderator. 0 if no report is open.",
           "", [replicas] {
             return static_cast<double>(
               replicas->health().report_waited_s.load());
           });
}

void add_hang_gauges(metrics& to, const std::shared_ptr<hang_watch>& of) {
  const auto first = of->last();
  for (std::size_t i = 0; i < first->parts.size(); ++i)
    to.gauge("jindou_part_hanging_seconds",
             "Time in seconds for which a part has been in one step without "
             "progress. 0 unless that time is at least 30 seconds. The label "
             "part is raft-host, log-writer, applier or applier-N.",
             "part=\"" + first->parts[i].name + '"', [of, i] {
               return static_cast<double>(of->last()->parts[i].hanging.count());
             });
}

/// Registers the gauges of disk space, retention and corruption. `replicas`
/// must stay alive as long as the metrics are scraped.
void add_store_gauges(metrics& to, const local_replicas* replicas) {
  auto add = [&to](const char* name, const char* help, const char* labels,
                   std::function<double()> read) {
    to.gauge(name, help, labels, std::move(read));
  };
  auto as_double = [](auto x) { return static_cast<double>(x); };
  add("jindou_store_free_bytes",
      "Free space in bytes on the disk that holds the data directory.", "",
      [=] { return as_double(replicas->health().free_bytes.load()); });
  add("jindou_store_available_bytes",
      "Space in bytes that storage.free-bytes-min is compared with: the free "
      "space on the disk, and the free pages inside the store.",
      "", [=] {
        const auto& health = replicas->health();
        return as_double(health.free_bytes + health.reusable_bytes);
      });
  add("jindou_store_full",
      "1 if the store rejects new messages, usually because its disk has too "
      "little free space. Otherwise 0.",
      "", [=] { return replicas->health().no_space ? 1.0 : 0.0; });
  add("jindou_store_hanging_seconds",
      "Time in seconds for which a write to the store has not finished. 0 "
      "unless that time is at least 5 seconds.",
      "", [=] { return as_double(replicas->health().writing.hanging_s()); });
  add("jindou_retention_held_groups",
      "Number of Raft groups led by this node in which retention cannot remove "
      "messages yet, because it waits for another member, for a webhook or "
      "for a correct clock.",
      "", [=] { return as_double(replicas->health().retention_held.load()); });
  add("jindou_erased_timestamp_seconds",
      "A time in seconds since 1970. All data that was removed, edited or "
      "deleted before this time is erased from this node's store.db and from "
      "its write-ahead log. 0 until the first erasure sweep after the start "
      "has finished.",
      "", [=] {
        return as_double(replicas->health().erased_to_ms.load()) / 1'000;
      });
  add_corruption_gauges(to, replicas);
  add_report_gauges(to, replicas);
  add_hang_gauges(to, replicas->hangs());
}

void add_session_gauges(
  metrics& to, const std::shared_ptr<actors::session_table>& sessions) {
  to.gauge(
    "jindou_sessions", "Number of logged-in client sessions on this node.", "",
    [of = sessions.get()] { return static_cast<double>(of->session_count()); });
  to.gauge(
    "jindou_online_users",
    "Number of users that have at least one session on this node.", "",
    [of = sessions.get()] { return static_cast<double>(of->user_count()); });
}

} // namespace

/// Registers the gauges for the number of actors and their queue sizes. The
/// cache of these values needs no lock, because only the HTTP thread reads the
/// gauges.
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
  add("jindou_actors",
      "Number of running actors in a pool. The label pool is user, channel or "
      "pusher.",
      &pool_load::actors);
  add("jindou_queue_depth",
      "Number of events in the queues of all actors of a pool. The label pool "
      "is user, channel or pusher.",
      &pool_load::queue);
  add("jindou_queue_longest",
      "Number of events in the longest actor queue of a pool. The label pool "
      "is user, channel or pusher.",
      &pool_load::longest);
  add("jindou_queue_limit",
      "Maximum number of events that the queue of one actor may hold. The "
      "label pool is user, channel or pusher.",
      &pool_load::limit);
}

/// Registers gauges under the names that WuKongIM v2 uses, so that existing
/// dashboards keep working.
void node::impl::add_known_gauges() {
  auto add = [this](const char* name, const char* help,
                    const std::function<std::size_t()>& read) {
    stats_->gauge(name, help, "",
                  [read] { return static_cast<double>(read()); });
  };
  add("app_conn_count",
      "Number of open client connections on this node. This is the WuKongIM v2 "
      "name of jindou_connections.",
      [this] { return gateway_->connection_count(); });
  add("app_online_user_count",
      "Number of users that have at least one session on this node. This is "
      "the WuKongIM v2 name of jindou_online_users.",
      [this] { return sessions_->user_count(); });
  add("app_online_device_count",
      "Number of logged-in client sessions on this node. This is the WuKongIM "
      "v2 name of jindou_sessions.",
      [this] { return sessions_->session_count(); });
}

/// Starts the history that the shell command `chart` shows. The sweeper can
/// take a last sample while the node stops, when `replicas_` is already gone.
void node::impl::start_history() {
  watch_->measure_with([this, health = replicas_->shared_health()] {
    const auto store = backup_status_->last().size;
    return inspection::resource_use{gateway_->connection_count(),
                                    sessions_->user_count(),
                                    memory_->used(),
                                    store.used + store.reusable + store.wal,
                                    health->free_bytes,
                                    std::clock()
                                      * (1'000'000'000 / CLOCKS_PER_SEC)};
  });
}

void node::impl::add_gauges() {
  start_history();
  add_known_gauges();
  add_pool_gauges();
  add_version_gauge(*stats_);
  add_service_gauges(*stats_, [this] { return service_reports_(); });
  add_file_gauges(*stats_, file_status_);
  add_user_history_gauge(*stats_, user_events_);
  add_scheduler_gauge(*stats_, system_.get());
  backup_status_->add_gauges(*stats_, config_);
  certificates_.add_gauges(*stats_);
  add_raft_gauges(*stats_, replicas_->host());
  if (peers_)
    add_member_gauges(*stats_, replicas_->host(), peers_, watch_);
  add_store_gauges(*stats_, replicas_.get());
  auto add = [this](const char* name, const char* help, auto read) {
    stats_->gauge(name, help, "",
                  [read] { return static_cast<double>(read()); });
  };
  add("jindou_connections",
      "Number of open client connections on this node, including those that "
      "have not logged in.",
      [this] { return gateway_->connection_count(); });
  add("jindou_memory_limit_bytes",
      "Bytes of memory that the node may use: the lowest of "
      "node.memory-bytes-max, the limit of its cgroup and the memory of the "
      "machine.",
      [this] { return memory_->limit(); });
  add("jindou_memory_used_bytes",
      "Bytes of memory that count toward jindou_memory_limit_bytes, without "
      "the page cache. The node rejects load before it reaches the limit.",
      [this] { return memory_->used(); });
  add("jindou_recv_bytes",
      "Bytes of memory held by messages that wait to be sent to clients or "
      "wait for a RECVACK.",
      actors::recv_memory::bytes);
  add_session_gauges(*stats_, sessions_);
}

} // namespace jindou::app
