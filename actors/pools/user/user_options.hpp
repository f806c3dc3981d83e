#pragma once

#include "actors/basics/control_state/move_state.hpp"
#include "actors/basics/control_state/named_tokens.hpp"
#include "actors/basics/moderation/word_list.hpp"
#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/basics/recording/user_history.hpp"
#include "actors/pools/handler_chain.hpp"
#include "actors/pools/timed_event.hpp"
#include "actors/pools/user/veto.hpp"
#include "actors/sessions/presence/online_users.hpp"
#include "messages/actors.hpp"
#include "messages/basics/id_generator.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"
#include "messages/pools/channel.hpp"
#include "messages/raft/cluster.hpp"
#include "messages/raft/feature_level.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace jindou::actors {

namespace jwt {
class verifier;
} // namespace jwt

class mark_port;
class session_table;
struct login;
struct member_sessions;
struct sending;

/// What all users of a node share. Everything that a USER needs of other rooms
/// comes through here.
struct user_services {
  shared_options config;
  slot_map_ptr slots;
  metrics_ptr stats;
  std::shared_ptr<id_generator> ids;
  std::shared_ptr<session_table> sessions;
  /// The same and those of other nodes.
  online_users online;
  /// Null on a node alone.
  std::shared_ptr<const member_sessions> member;
  /// Hears of each log-in and its end, those of one uid in order; must not
  /// block. May be empty.
  std::function<void(const online_change&)> on_online;
  /// The connections that the limit of open files allows.
  std::size_t files_max = SIZE_MAX;
  /// Takes a payload that a session has sent to the system account. Returns
  /// `errc::unsupported` if it is not the command `watchPresence`, and
  /// otherwise the result for the SENDACK. Empty if the client API is off.
  std::function<errc(connection_id, std::string uid, std::string_view payload)>
    watch;
  /// Takes the command `markRead`. Null if the client API is off.
  std::shared_ptr<mark_port> marks;
  /// Wall clock, milliseconds since 1970: for what others read.
  std::function<std::int64_t()> now_ms;
  /// Milliseconds that never step: for rates, deadlines and intervals.
  std::function<std::int64_t()> steady_ms;
  node_id node = 1;
  std::string manager_token;
  /// These serve as well; may be null.
  std::shared_ptr<const named_tokens> tokens;
  /// Null if JWT login is off.
  std::shared_ptr<jwt::verifier> jwt;
  /// Null without `moderation.words-file`.
  moderation::shared_words_ptr words;
  /// Says whether the node only receives a move. May be null.
  std::shared_ptr<const move_state> move;
  /// SENDs of all users behind one address. Never null.
  std::shared_ptr<rate_table> address_rates
    = std::make_shared<rate_table>(limits::rated_addresses_max);
  /// The logins of each user, under `moderation.on`. Never null.
  std::shared_ptr<rate_table> login_rates
    = std::make_shared<rate_table>(limits::rated_addresses_max);
  /// The large messages of each user, as the pushers count them. Never null.
  std::shared_ptr<rate_table> delivered_bytes
    = std::make_shared<rate_table>(limits::rated_addresses_max);
  /// Hands a batch of submits or a subscription to its channel.
  std::function<void(const channel_delivery_ptr&)> submit;
  /// Asks the back end before that. Empty: OnSend has no such handler.
  veto_fun veto;
  /// The same for `msg.before_send`, which runs after `veto`.
  veto_fun before_send;
  /// Sends a query to the applier.
  std::function<void(look_up_ptr)> look_up;
  std::function<void(history_request)> read_history;
  /// Drops a retired user from its directory.
  std::function<void(std::string_view uid, const lease*)> forget;
  /// Keeps an event that cannot be handled.
  std::function<void(quarantine_row)> quarantine;
  /// Remembers what became of messages.
  traces_ptr traces = no_traces();
  user_history_ptr user_events = no_user_history();
  std::shared_ptr<const handler_chain<login>> connect;
  std::shared_ptr<const handler_chain<sending>> on_send;
  /// What the events of the pool take: of the two chains, and of those that
  /// are one handler.
  timed_event logins;
  timed_event sends;
  timed_event on_connect;
  timed_event send_ack;
  timed_event recv_ack;
  timed_event ping;
  timed_event conn_close;
  timed_event sub;
  timed_event unsub;
  timed_event set_token;

  /// Says whether `uid` is a visitor, who may log in without a token.
  bool is_visitor(std::string_view uid) const;

  /// Calls `on_online` for a session that has entered or left `sessions`.
  void report(const session& x, bool is_online) const;

  /// SENDs of one user.
  rate send_rate() const {
    auto& x = config->rates;
    return {x.user_per_second, x.user_burst};
  }

  /// Builds the chains and single handlers of the pool in `stats`.
  void build_chains();

private:
  void build_send_chain();
};

using user_services_ptr = std::shared_ptr<const user_services>;

} // namespace jindou::actors
