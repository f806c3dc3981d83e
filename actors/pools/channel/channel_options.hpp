#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/pools/by_group.hpp"
#include "actors/pools/channel/members/subscriber_set.hpp"
#include "actors/pools/handler_chain.hpp"
#include "actors/pools/timed_event.hpp"
#include "messages/actors.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/raft/cluster.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string_view>
#include <vector>

namespace jindou::actors {

class session_table;
struct distribution;

/// What all channels of a node share. Everything that a CHANNEL needs of other
/// rooms comes through here.
struct channel_services {
  shared_options config;
  slot_map_ptr slots;
  metrics_ptr stats;
  std::shared_ptr<id_generator> ids;
  /// The cluster time, in milliseconds since 1970: for what others read.
  std::function<std::int64_t()> now_ms;
  /// Milliseconds that never step: for rates, deadlines and intervals.
  std::function<std::int64_t()> steady_ms;
  /// Says whether a uid is a system account.
  std::function<bool(std::string_view)> is_system;
  /// Hands a part of a fan-out to the pusher pool.
  std::function<void(const push_delivery_ptr&)> push;
  /// Those of this node. May be null.
  std::shared_ptr<const session_table> sessions;
  /// Takes to other nodes what the log does not. Empty on a node alone.
  std::function<void(const remote_push&)> relay;
  /// Releases the reply when the other nodes have pushed everything that
  /// `relay` has got for a channel. This may never happen. Empty on a single
  /// node.
  std::function<void(const channel_key&, const reply_ptr<void>&)>
    confirm_relayed;
  /// Gets the same messages as `relay`, with all their receivers. May be empty.
  std::function<void(std::shared_ptr<const push_content>,
                     std::vector<subscriber_set::part>)>
    report_unlogged;
  /// Asks the applier of the query's owner. Without it, messages have no names.
  std::function<void(look_up_ptr)> look_up;
  /// Gets the number of connections that watch a group, when they have changed.
  std::function<void(const std::string& group, std::uint32_t)> count_watchers
    = [](const std::string&, std::uint32_t) {};
  /// These two pass the counts of all groups to and from the other nodes.
  std::function<void(byte_vector)> share_counts = [](const byte_vector&) {};
  std::function<void(node_id, byte_vector)> take_counts
    = [](node_id, const byte_vector&) {};
  /// Drops a retired channel from its directory.
  std::function<void(std::string_view key, const lease*)> forget;
  /// Keeps an event that cannot be handled.
  std::function<void(quarantine_row)> quarantine;
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  /// The chains of Distribute and of Store, which is the same without fan-out.
  std::shared_ptr<const handler_chain<distribution>> distribute;
  std::shared_ptr<const handler_chain<distribution>> store;
  /// What the events of the pool take: of the two chains, and of those that
  /// are one handler, orders by their event.
  timed_event distributed;
  timed_event stored;
  std::map<event_type, timed_event> orders;
  timed_event sync;

  /// An id of this node, for a message that is refused or not stored.
  message_id next_id() const {
    return ids->next(now_ms());
  }

  group_of_user groups() const {
    return [this](auto uid) { return slots->group_of_hash(hash_of_user(uid)); };
  }

  /// SENDs of all clients to one channel.
  rate send_rate() const {
    auto& x = config->rates;
    return {x.channel_per_second, x.channel_burst};
  }

  /// Builds the chains and single handlers of the pool in `stats`.
  void build_chains();
};

using channel_services_ptr = std::shared_ptr<const channel_services>;

/// Key of a channel in its directory: type byte, stored id.
std::string directory_key(const channel_key& key);
channel_key channel_key_of(std::string_view directory_key);

} // namespace jindou::actors
