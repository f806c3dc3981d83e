#pragma once

#include "actors/basics/recording/push_test.hpp"
#include "actors/basics/recording/skipped_messages.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/node_api/node_port.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "actors/pools/user/user_options.hpp"
#include "actors/services/supervision/service_handle.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "apps/node/start/start_error.hpp"
#include "messages/raft/raft_snapshot.hpp"
#include "messages/scheduling/busy_time.hpp"
#include "storage/store_health.hpp"

#include <atomic>
#include <chrono>
#include <memory>
#include <vector>

namespace jindou::actors {
class change_router;
class presence_service;
class service_host;
class system_accounts;
} // namespace jindou::actors

namespace jindou::actors::webhooks {
class hook_health;
class http_client;
class presence_inlet;
class reporter;
struct destinations;
struct feed_services;
} // namespace jindou::actors::webhooks

namespace jindou::app {

class device_pushes;
class reminder_wiring;

/// Owns everything that calls the back end: the webhooks, the `msg.veto` check,
/// the data source and the pushes to devices. If none of them is configured, it
/// runs no service, and the user and channel actors make no calls to the back
/// end.
class back_end {
public:
  struct parts {
    shared_options config;
    metrics_ptr stats;
    slot_map_ptr slots;
    actors::node_port& node;
    std::shared_ptr<actors::change_router> router;
    std::function<std::int64_t()> now_ms;
    /// Returns the status of the Raft host. It is null on a single node.
    std::function<std::shared_ptr<const raft_snapshot>()> cluster;
    /// It is null on a single node.
    std::shared_ptr<actors::presence_service> presence = nullptr;
    std::shared_ptr<const storage::store_health> health = nullptr;
    actors::online_users online = {};
    actors::user_history_ptr user_events = actors::no_user_history();
    actors::service_host* services = nullptr;
    /// The processor times of the threads that send requests.
    scheduling::busy_time_ptr webhook_time = nullptr;
    std::vector<scheduling::busy_time_ptr> push_times = {nullptr};
  };

  back_end();
  ~back_end();

  /// Starts the HTTP client, and adds the services `webhooks`, `push` and
  /// `reminders` if they have work. Call it before the node accepts messages.
  /// Otherwise a message could be stored before the point in the Raft log at
  /// which a webhook starts, and would never be reported. Errors: an invalid
  /// URL, secret file or CA file, or a timeout of the store.
  result<void, start_error> open(const parts& of);

  /// Reads the secret, the CA files and the keys for pushes, and uses them for
  /// later requests.
  /// Errors: a file is missing or invalid. Its previous content stays in use.
  result<void, start_error> read_files(const option_values& chosen) const;

  /// Connects the back end to the rest of the node. The first two overloads
  /// give the user actors and the channel actors their back-end callbacks, and
  /// must be called before `build_chains`. The third makes the state of the
  /// webhooks available to the alerts.
  void attach(actors::user_services& to) const;
  void attach(actors::channel_services& to) const;
  void attach(actors::inspection::watch& to) const;

  /// Returns the function through which the shell reaches the messages that
  /// `msg.notify` has skipped. It is empty if that webhook is disabled.
  std::function<void(actors::skipped_request)> skipped_commands() const;

  /// Returns the function for `push test`. It is empty if no provider is on.
  actors::push_test_fun push_test() const;

  /// Fills in which webhooks this node can deliver.
  void describe(member_profile& to) const;

  /// Waits up to 2 seconds for webhook requests in flight, and saves how far
  /// each webhook has got. So no event is sent twice after a graceful shutdown.
  void drain(std::chrono::steady_clock::time_point deadline) const;

  /// Call it after the services have stopped.
  void close();

private:
  result<void, start_error>
  open_client(const parts& of, const actors::webhooks::destinations& all);
  void make_vetoes(const parts& of, const actors::webhooks::destinations& all);
  result<void, start_error> read_hook_files(const option_values& chosen) const;
  void add_reporter(const parts& of,
                    const actors::webhooks::feed_services& feeds,
                    const actors::webhooks::destinations& all);

  std::unique_ptr<device_pushes> pushes_;
  std::unique_ptr<reminder_wiring> reminders_;
  std::shared_ptr<actors::webhooks::hook_health> health_;
  std::unique_ptr<actors::webhooks::http_client> client_;
  actors::service_handle<actors::webhooks::reporter> reporter_;
  /// These are empty if no enabled webhook needs them.
  std::shared_ptr<actors::webhooks::presence_inlet> presence_;
  decltype(actors::channel_services::report_unlogged) report_unlogged_;
  std::shared_ptr<const actors::system_accounts> accounts_;
  bool skips_messages_ = false;
  /// The length of the list of skipped messages, as it was last read.
  std::shared_ptr<std::atomic<std::size_t>> skipped_
    = std::make_shared<std::atomic<std::size_t>>(0);
  actors::veto_fun veto_, before_send_;
  bool uses_tls_ = false;
};

} // namespace jindou::app
