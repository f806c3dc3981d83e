#pragma once

#include "actors/sessions/presence/presence_update.hpp"
#include "actors/sessions/presence/session_key.hpp"

#include <deque>
#include <functional>
#include <map>
#include <vector>

namespace jindou::actors::webhooks {

/// The sessions of all nodes, as the webhooks know them. Unlike `online_users`,
/// it changes one session at a time in the service `webhooks`, and reports
/// each change. Pure.
class session_ledger {
public:
  /// The sessions of a node end when its link has been down for this long. The
  /// delay keeps a short interruption from logging out all of its users.
  static constexpr std::int64_t grace_ms = 2'000;
  /// A node that dies may not have reported its latest logouts. The ledger
  /// remembers those of other nodes within these limits. The time is the
  /// default of `webhook.retry-time`.
  static constexpr std::int64_t logout_memory_ms = 300'000;
  static constexpr std::size_t logouts_max = 100'000;
  /// The same limit as in `remote_rows`.
  static constexpr std::size_t sessions_max = 10'000'000;

  /// Says which node has to report a change to the back end.
  enum class duty : std::uint8_t {
    this_node,
    other_node,
    /// The node of the session was lost, so it may never report the change.
    unknown,
  };

  /// Called after a session has begun or ended.
  std::function<void(const online_change&, duty)> on_change;
  /// Called after the result of `has_master` has changed from `had`.
  std::function<void(std::string_view uid, bool had)> on_master_change;

  /// Only `user.session.status` needs them, and they take memory.
  bool keeps_device_ids = false;

  /// If true, each session counts for `has_master`.
  bool counts_slaves = false;

  void apply_own(const online_change& x);
  void apply_update(node_id from, const presence_update& x);
  void link_down(node_id node);

  /// Sets the time, and ends the sessions whose grace period is over.
  void advance(std::int64_t now_ms);

  /// Returns the sessions of `uid`, including those in their grace period.
  std::vector<online_device> devices(std::string_view uid) const;

  std::vector<online_session> sessions_of(node_id node) const;

  /// Reports the recent changes with `duty::unknown` again, for a listener that
  /// replaces one that has failed. They have the limits of the logouts.
  void repeat_orphans() const;

  /// True if `uid` has a device that `counts_as_online`, on this node or on a
  /// linked node.
  bool has_master(std::string_view uid) const;

private:
  struct row {
    online_device device;
    /// The number of the last full list that contained the session.
    std::uint32_t list = 0;
    bool linked = true;
    std::string device_id = {};
  };

  struct peer_state {
    std::uint32_t list = 0;
    std::int64_t grace_end_ms = INT64_MAX;
    /// True from the end of the grace period to the end of the next full list.
    bool lost = false;
  };

  struct dated_session {
    online_session session;
    std::int64_t at_ms = 0;
  };

  using row_iterator = by_session<row>::iterator;

  template <class F>
  void edit(std::string_view uid, const F& change);
  void add(std::string_view uid, row x, std::string_view device_id, duty whose);
  row_iterator remove(row_iterator i, duty whose,
                      const session_end* end = nullptr);
  void apply_logout(const presence_gone& x);
  void remove_unlisted(node_id node);
  void lose(node_id node);
  void notify(const online_change& x, duty whose);

  by_session<row> rows_;
  std::map<node_id, peer_state> peers_;
  std::deque<dated_session> logouts_, orphans_;
  std::int64_t now_ms_ = 0;
};

} // namespace jindou::actors::webhooks
