#pragma once

#include "actors/basics/rate_limits/rate_limit.hpp"
#include "actors/chat/presence/service/presence_model.hpp"
#include "actors/chat/presence/service/watch_shares.hpp"
#include "actors/sessions/presence/presence_update.hpp"
#include "messages/basics/reply.hpp"

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace jindou::actors::watching {

/// Passes logins, logouts and watch lists to the `watch_service`, and applies
/// the limits of the lists. Thread-safe. It may outlive the service.
class watch_inlet : public std::enable_shared_from_this<watch_inlet> {
public:
  using task = std::function<void(presence_model&)>;

  /// Puts a task into the mailbox. Returns false if that is full.
  using sender = std::function<bool(task)>;

  watch_inlet(sender send, std::function<moment()> now, std::size_t weight_max);

  void on_own_change(const online_change& x);
  void on_update(node_id from, const presence_update& x);
  void on_link_down(node_id node);

  /// Checks the watches again whose privacy rule depends on these changes.
  void on_changes(const std::vector<chat_change>& all);

  /// Replaces the list of a connection with that in a command.
  /// Errors: those of `parse_watch_command`, `errc::rate_limited`, and
  ///         `errc::busy` if the node or the user has too many watches.
  errc watch(connection_id connection, const std::string& watcher,
             std::string_view payload);

  /// Responds with `presence_model::state_of` for each uid.
  void ask(std::vector<std::string> uids,
           reply_ptr<std::vector<user_presence>> answer);

  /// Returns the weight of all lists, including those in the queue.
  std::size_t weight() const {
    return shares_.total();
  }

private:
  /// Connections beyond this number of recent senders share one rate limit.
  static constexpr std::size_t rated_connections_max = 100'000;

  sender send_;
  std::function<moment()> now_;
  watch_shares shares_;
  rate_table rates_{rated_connections_max};
  rate_table user_rates_{rated_connections_max};
};

} // namespace jindou::actors::watching
