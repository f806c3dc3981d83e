#pragma once

#include "actors/basics/net/event_loop.hpp"
#include "actors/basics/recording/webhook_state.hpp"
#include "actors/node_api/node_call.hpp"
#include "actors/services/log_feeds/hook.hpp"
#include "actors/services/supervision/settling.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/metrics.hpp"
#include "messages/options.hpp"

#include <algorithm>
#include <map>

namespace jindou::actors::webhooks {

/// For each webhook that reads the Raft logs: where each log ended at startup,
/// and how far the webhook had processed it.
using start_positions = std::map<hook, std::vector<log_cursor>>;

/// The only interface through which feeds access the node, the clocks and the
/// back end. A feed is the object that sends one kind of webhook.
struct feed_services {
  shared_options config;
  metrics_ptr stats;
  node_id node = 1;
  node_port* port = nullptr;
  /// The mailbox of the service. Each task in it causes a step of the feeds.
  std::shared_ptr<loop_gate> loop;
  /// Returns the cluster time in milliseconds since 1970. It is used to
  /// compute the age of a message.
  std::function<std::int64_t()> now_ms;
  std::function<std::int64_t()> steady_ms;
  /// Returns true if this node sends the webhooks for the messages of this Raft
  /// group. It does so while it leads the group and holds the read lease.
  std::function<bool(group_id)> leads;
  /// Returns true while this node copies the history of a Raft group, because
  /// it joins the cluster or rebuilds its replica.
  std::function<bool(group_id)> copies = [](group_id) { return false; };
  /// Returns true if another member may have this webhook enabled. Its saved
  /// positions must then stay, also if the webhook is disabled on this node.
  std::function<bool(hook)> peers_may_send = [](hook) { return false; };
  /// Returns true if the last entry that this node has applied in a Raft group
  /// has this index. Unlike a read, it wakes no other thread.
  std::function<bool(group_id, record::log_index)> log_ends_at;
  /// Returns a version number that increases when the member lists of the
  /// channel change.
  std::function<std::uint64_t(const channel_key&)> version_of;
  /// Returns true if `leads` is true for the Raft group of this user.
  std::function<bool(std::string_view)> leads_user;
  /// Returns true while this node has contact to a majority of the cluster. It
  /// is empty on a single node.
  std::function<bool()> has_majority;
  /// The path of the `session_journal`.
  std::string session_file;
  /// Posts a task to `loop`. The callbacks of `post` also run there.
  executor run;
  post_fun post;
  /// The node's memory limit in bytes, or 0. The caches shrink with it.
  std::uint64_t memory_limit = 0;
  /// It outlives a restart of the service. A later start would skip messages.
  std::shared_ptr<start_positions> starts = std::make_shared<start_positions>();
  /// Shows the result of a request in the shell. A success has no text.
  std::function<void(std::string error)> note_attempt = [](const auto&) {};

  /// Returns true if a read after these cursors would find no entry.
  bool logs_end_at(const std::vector<log_cursor>& all) const {
    return std::ranges::all_of(all, [this](const log_cursor& x) {
      return log_ends_at(x.group, x.passed);
    });
  }

  /// Begins a call of the node API. Its deadline is never reached, because a
  /// feed can do nothing but wait for a slow store.
  node_call call() const {
    return {*port, loop, std::chrono::years{1}};
  }

  /// Stores a named value in a Raft group, which replicates it.
  waiting<result<applied_list>> put_value(group_id group, std::string name,
                                          std::string value) const {
    return call().propose(
      data_owner::group(group),
      {command::control_put{std::move(name), std::move(value)}});
  }
};

/// Names a feed that lags in the response of `settle`.
inline std::string lag_of(hook which) {
  return "the events of " + std::string{name_of(which)};
}

inline std::string retry_of(hook which) {
  return "a retry of " + lag_of(which);
}

/// A feed produces the HTTP requests for one kind of webhook. It runs in a
/// `feed_service`, and uses only `feed_services`.
class feed {
public:
  virtual ~feed() = default;

  /// Lets the feed do its pending work, such as sending or retrying requests.
  /// It is called after every response and periodically. If `stopping` is true,
  /// the feed no longer waits to fill batches, and leaves unread messages in
  /// the log for the next start.
  virtual void step(bool stopping) = 0;

  /// True if the feed has finished the setup that must be done before the node
  /// accepts its first message.
  virtual bool started() const = 0;

  /// True if the feed has no pending work that a shutdown must wait for.
  virtual bool drained() const = 0;

  /// See `service::settle`. A feed then does not wait to fill its batches.
  virtual waiting<void> settle(settling&) {
    co_return;
  }

  /// True if the feed needs no further step.
  virtual bool ended() const {
    return false;
  }

  virtual webhook_backlog backlog() const {
    return {};
  }
};

/// The interval at which the webhook senders poll the Raft log for new entries.
/// They are not notified of new entries, so a SEND takes the same code path
/// with and without webhooks.
constexpr std::int64_t poll_interval_ms = 100;

} // namespace jindou::actors::webhooks
