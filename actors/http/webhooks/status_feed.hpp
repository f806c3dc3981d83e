#pragma once

#include "actors/http/webhooks/presence/session_journal.hpp"
#include "actors/http/webhooks/presence/status_entries.hpp"
#include "actors/http/webhooks/retry_pace.hpp"
#include "actors/services/log_feeds/feed.hpp"
#include "actors/services/log_feeds/shared_lag.hpp"

#include <deque>
#include <map>
#include <set>
#include <vector>

namespace jindou::actors::webhooks {

/// Returns the file of the journal of a webhook, or "" if there is none.
std::string journal_path_of(const std::string& session_file, hook which);

/// Sends the `user.onlinestatus` webhook from a queue in memory. Each entry is
/// one change of a user's online status. Retries run in parallel with new
/// entries and never block them. Order is kept only among the entries of one
/// user, so that a delayed "online" cannot arrive after a later "offline". A
/// new entry therefore waits for the response to the user's previous request,
/// and is sent together with that user's failed entries. `status_entries`
/// decides which entries there are. A second instance sends
/// `user.session.status`.
class status_feed final : public feed {
public:
  /// The memory limit for status changes that wait to be sent. It is enough for
  /// about 150,000, because all connections of a node may close at once.
  static constexpr std::size_t bytes_max = 16 << 20;
  /// An entry of `user.session.status` is so many times as large.
  static constexpr std::size_t session_entry_factor = 4;
  static constexpr std::size_t batch_max = 1'000;

  /// Reports the changes of `sessions`, and the sessions that the previous
  /// process has lost. After a restart of the service, it reports this node's
  /// sessions again, because their entries may have been lost.
  /// Shape: the feed of `user.onlinestatus` is created first.
  status_feed(const feed_services& services, session_ledger* sessions,
              hook which = hook::online_status);

  void step(bool stopping) override;
  waiting<void> settle(settling& wait) override;

  bool started() const override {
    return true;
  }

  bool drained() const override {
    return fresh_.empty() && in_flight_ == 0;
  }

  webhook_backlog backlog() const override;

private:
  struct entry {
    std::string uid;
    /// The part of the status text that follows the uid, or a JSON object.
    std::string rest;
    std::int64_t since_ms = 0;
    /// The connection, if this is the logout of a session of this node.
    connection_id own_logout = 0;
    open_work::number number = 0;

    std::size_t bytes() const {
      return sizeof(entry) + uid.size() + rest.size();
    }
  };
  using batch = std::vector<entry>;

  void listen_to(session_ledger& sessions);
  void on_change(online_change x, session_ledger::duty whose);
  bool add(const status_entry& x);
  void send_due(bool stopping, std::int64_t now_ms);
  batch take_fresh();
  void take_failed(const std::string& uid, batch& to);
  void retry();
  void post(batch entries, bool again);
  void put_back(batch& entries, std::size_t kept);
  void on_response(batch entries, const response& answer);
  void note_causes(const batch& entries, const response& answer,
                   std::int64_t sent_ms);
  void adapt_retries(const batch& entries, const response& answer);
  void expire(std::int64_t now_ms);
  void forget(const entry& x, counter as);
  void count_end(const entry& x, counter as);

  const feed_services& services_;
  hook which_;
  std::size_t bytes_max_;
  status_entries entries_;
  session_journal journal_;
  /// The time for which this node has had contact to a majority.
  std::int64_t contact_ms_ = 0;
  std::int64_t last_step_ms_;
  std::deque<entry> fresh_;
  /// The entries that have had no response yet.
  open_work untried_;
  std::map<std::string, batch> failed_;
  /// The users whose status change has been sent and has no response yet.
  std::set<std::string> posted_;
  /// The uid at which the last retry ended. Retries rotate through the users,
  /// so that one rejected entry does not block all others.
  std::string last_retried_;
  /// A retry takes no further user when it has so many entries. The number
  /// falls until the user whom the back end rejects is alone.
  std::size_t retry_size_ = batch_max;
  shared_lag failures_;
  /// The number of pending status changes for each time at which they were
  /// queued. The oldest time determines how far the webhook lags.
  std::map<std::int64_t, std::size_t> times_;
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
  std::size_t in_flight_ = 0;
  bool retrying_ = false;
  retry_pace pace_;
  std::int64_t next_push_ms_ = 0;
  std::int64_t next_expiry_ms_ = 0;
};

} // namespace jindou::actors::webhooks
