#pragma once

#include "actors/channel/channel_directory.hpp"
#include "actors/inspection/alerts/watch.hpp"
#include "actors/push/pusher_pool.hpp"
#include "actors/recording/traces.hpp"
#include "actors/session/session_table.hpp"
#include "actors/user/user_directory.hpp"
#include "messages/actors.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/peers/peer_status.hpp"
#include "messages/raft/cluster.hpp"
#include "messages/raft/raft_snapshot.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors::inspection {

class shell_relay;

/// An option of the node as it is in force; secrets are none of them.
struct option_value {
  std::string name;
  std::string value;
  std::string by_default;
};

/// What the store says of itself.
struct store_state {
  std::uint64_t free_bytes = 0;
  /// Takes no new messages.
  bool full = false;
  std::vector<std::uint32_t> damaged_groups;
  /// Of the last good backup; -1: none is known.
  std::int64_t backup_age_s = -1;
};

/// What commands see of their node; `apps/node` fills it. All of it may be used
/// from any thread for as long as the inspector lives. What a command needs
/// beyond this becomes a member here, a function where the thing itself stands
/// in another room.
struct node_parts {
  std::string version;
  std::uint32_t node = 0;
  std::chrono::steady_clock::time_point started;
  std::shared_ptr<user_directory> users;
  std::shared_ptr<channel_directory> channels;
  std::shared_ptr<session_table> sessions;
  std::shared_ptr<pusher_pool> pushers;
  metrics_ptr stats;
  traces_ptr traces = no_traces();
  shared_options config;
  /// Read what is applied, past the queue of the channel.
  std::function<void(fetch_channel_ptr)> fetch_channel;
  std::function<void(history_request_ptr)> fetch_history;
  std::shared_ptr<const watch> watching = std::make_shared<const watch>(stats);
  slot_map_ptr slots;
  /// Asks an actor of the node what it is; one that does not answer within a
  /// second says `errc::unknown`.
  std::function<void(status_actor, reply_ptr<std::string>)> ask_status;
  /// Those that are there once or a few times, by name: `log-writer`.
  std::vector<std::pair<std::string, status_actor>> others;
  std::function<std::vector<option_value>()> options;
  std::function<store_state()> store;
  /// Lists or drops events that were set aside.
  std::function<void(quarantine_order_ptr)> quarantine;
  /// Why the node takes no traffic, or an empty text.
  std::function<std::string()> not_ready;
  std::function<std::shared_ptr<const raft_snapshot>()> raft;
  std::function<void(group_id, node_id, reply_ptr<void>)> transfer;
  std::function<peer::transport_status()> links
    = [] { return peer::transport_status{}; };
  /// Null on a node alone.
  std::shared_ptr<shell_relay> relay;
};

} // namespace jindou::actors::inspection
