#pragma once

#include "actors/basics/recording/admin_action.hpp"
#include "actors/basics/recording/push_test.hpp"
#include "actors/basics/recording/skipped_messages.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/inspection/history/backup_report.hpp"
#include "actors/node_api/node_port.hpp"
#include "actors/pools/channel/channel_directory.hpp"
#include "actors/pools/pusher/pusher_pool.hpp"
#include "actors/pools/user/user_directory.hpp"
#include "actors/services/supervision/service_status.hpp"
#include "actors/services/supervision/settling.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "actors/sessions/session_table.hpp"
#include "messages/actors.hpp"
#include "messages/chat/files/file_page.hpp"
#include "messages/chat/files/file_status.hpp"
#include "messages/chat/push/push_tables.hpp"
#include "messages/chat/search/search_port.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/peers/member_request.hpp"
#include "messages/peers/peer_status.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::jwt {
class verifier;
} // namespace jindou::actors::jwt

namespace jindou::actors::inspection {

class shell_relay;

/// The current value and the default value of one option. The value never
/// contains a secret.
struct option_value {
  std::string name;
  std::string value;
  std::string by_default;
};

/// The health of the store, as the shell shows it.
struct store_state {
  std::uint64_t free_bytes = 0;
  /// True if the store rejects new messages because the disk is full.
  bool full = false;
  std::vector<std::uint32_t> damaged_groups;
  /// The age of the last good backup, or -1 if no backup is known.
  std::int64_t backup_age_s = -1;
};

/// The parts of the node that shell commands can access. `apps/node` fills in
/// the members. Any thread may use them for as long as the inspector exists. If
/// a command needs something else, add a member here. Use a function as the
/// member if the object belongs to another module.
struct node_parts {
  std::string version;
  std::uint32_t node = 0;
  /// The name of the cluster in the store. A single node has one too.
  std::string cluster_id;
  std::chrono::steady_clock::time_point started;
  std::shared_ptr<user_directory> users;
  std::shared_ptr<channel_directory> channels;
  std::shared_ptr<session_table> sessions;
  /// The sessions of this node and of all linked nodes.
  online_users online;
  std::shared_ptr<pusher_pool> pushers;
  metrics_ptr stats;
  traces_ptr traces = no_traces();
  user_history_ptr user_events = no_user_history();
  shared_options config;
  /// For `shell_call`, through which commands read and change stored data.
  node_port* port = nullptr;
  std::function<bool(const std::string& uid)> is_system_account;
  /// Returns the address of a file that a report names, or "" without a bucket.
  std::function<std::string(const std::string& key)> evidence_url;
  std::shared_ptr<const file_status> files = std::make_shared<file_status>();
  /// These three block on the disk or the bucket. An error is the cause in
  /// words.
  std::function<result<file_page, std::string>(const std::string& prefix,
                                               const std::string& after)>
    list_files;
  std::function<result<void, std::string>(const std::string& key)> remove_file;
  std::function<result<stored_file, std::string>(const std::string& key)>
    look_for_file;
  /// Null if JWT login is off.
  std::shared_ptr<actors::jwt::verifier> jwt;
  /// True while the node only receives a move from WuKongIM v2.
  std::function<bool()> receives_move = [] { return false; };
  std::shared_ptr<const watch> watching = std::make_shared<const watch>(stats);
  /// Requests the status text of an actor. The result is `errc::unknown` if the
  /// actor does not respond within one second.
  std::function<void(status_actor, reply_ptr<std::string>)> ask_status;
  /// The actors that exist only once or a few times, each with its name in the
  /// shell, for example `log-writer`.
  std::vector<std::pair<std::string, status_actor>> others;
  std::function<std::vector<option_value>()> options;
  std::function<store_state()> store;
  std::function<backup_report()> backups;
  std::function<void(offsite_request)> ask_offsite;
  std::shared_ptr<admin_actions> actions;
  std::function<search_status()> search = [] { return search_status{}; };
  std::function<std::vector<service_report>()> services
    = [] { return std::vector<service_report>{}; };
  /// See `service_host::settle`.
  std::function<void(service_id, settle_goal, reply_ptr<settle_result>)>
    settle_service;
  /// See `gateway::check_input`.
  std::function<void(reply_ptr<bool>)> check_input;
  /// Lists or deletes quarantined events, which were saved for inspection
  /// because their handler failed twice.
  std::function<void(quarantine_order_ptr)> quarantine;
  /// Lists, resends or drops the messages that `msg.notify` has skipped. It is
  /// empty if that webhook is disabled.
  std::function<void(skipped_request)> skipped;
  /// It is empty if no provider of pushes is on.
  push_test_fun test_push;
  std::vector<push_provider> push_providers_on;
  /// Returns the reason why the node is not ready for traffic, or an empty
  /// string if it is ready.
  std::function<std::string()> not_ready;
  /// Returns why this node could not rejoin the cluster after a restart, or "".
  /// Its profile says the same, but can be some seconds old.
  std::function<std::string()> why_no_return;
  std::function<std::shared_ptr<const raft_snapshot>()> raft;
  std::function<void(group_id, node_id, reply_ptr<void>)> transfer;
  std::function<void(member_request, reply_ptr<std::string>)> change;
  std::function<peer::transport_status()> links
    = [] { return peer::transport_status{}; };
  /// Forwards shell commands to the other cluster members. Null on a single
  /// node.
  std::shared_ptr<shell_relay> relay;
};

} // namespace jindou::actors::inspection
