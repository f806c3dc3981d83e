#pragma once

#include "actors/http/webhooks/presence/session_ledger.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace jindou::actors::webhooks {

/// One entry of `user.onlinestatus` or `user.session.status`.
struct status_entry {
  online_change change;
  /// The number of the user's sessions on all nodes. `of_flag` counts those
  /// with the same device flag, and `total` counts all.
  std::size_t of_flag = 0;
  std::size_t total = 0;
};

/// Decides which `user.onlinestatus` entries this node sends, so that the last
/// entry of each user is true. Pure.
///
/// Each node reports its own sessions, and the requests of two nodes can arrive
/// in any order. So a node watches a user from the time it queues an entry
/// until shortly after the back end has accepted it. If a change on another
/// node makes the entry false in that time, this node adds a true one. The
/// entry for any later change arrives later anyway.
///
/// A change that a lost node may not have reported is an *orphan*. Every node
/// keeps it for some time, and the leader of the user's group reports it.
///
/// `user.session.status` describes single sessions. So it gets the changes and
/// the orphans, but no entries that correct another one.
class status_entries {
public:
  /// How long a user is watched after the last entry. A link is closed after
  /// this much silence, so a change on another node is known by then.
  static constexpr std::int64_t watch_ms = 3'000;
  /// How long an orphan waits for this node to become its leader.
  static constexpr std::int64_t orphan_ms = 30'000;
  /// The number of orphans that can wait, about 100 MB.
  static constexpr std::size_t orphans_max = 1'000'000;

  struct ports {
    /// Queues an entry. Returns false if it was dropped.
    std::function<bool(const status_entry&)> queue;
    std::function<bool()> has_space;
    std::function<bool(std::string_view uid)> leads_user;
  };

  status_entries(const session_ledger& sessions, bool in_cluster, ports to,
                 bool corrects = true)
      : sessions_(sessions),
        in_cluster_(in_cluster),
        corrects_(corrects),
        to_(std::move(to)) {
    // nop
  }

  /// Handles a change of the ledger. Returns false if it had to drop an orphan.
  bool on_change(const online_change& x, session_ledger::duty whose);

  /// Sets the sessions that this node lost before its start.
  void take_over(std::vector<online_session> lost) {
    lost_ = std::move(lost);
  }

  /// Records that an entry of `uid` was accepted or dropped.
  void on_finished(std::string_view uid);

  /// Reports lost sessions and orphans, and ends watches.
  /// Units: `contact_ms` counts only time with contact to a majority.
  void advance(std::int64_t contact_ms);

private:
  struct statement {
    online_device device;
    bool online = false;
    std::size_t of_flag = 0;
  };

  struct watch {
    /// The last entry for each device flag. The newest is at the end.
    std::vector<statement> last;
    std::size_t total = 0;
    std::size_t unfinished = 0;
    std::int64_t until_ms = 0;
  };

  struct orphan {
    online_device device;
    std::int64_t until_ms = 0;
    std::string device_id = {};
  };

  void queue(const online_change& x);
  void report_own(const online_change& x);
  void restate(std::string_view uid, const online_device& device,
               bool with_logout);
  void report_lost(const online_session& x);
  void review(std::string_view uid);

  const session_ledger& sessions_;
  bool in_cluster_;
  bool corrects_;
  ports to_;
  std::map<std::string, watch, std::less<>> watches_;
  by_session<orphan> orphans_;
  std::vector<online_session> lost_;
  std::int64_t now_ms_ = 0;
  std::int64_t next_scan_ms_ = 0;
};

} // namespace jindou::actors::webhooks
