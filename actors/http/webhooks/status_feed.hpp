#pragma once

#include "actors/http/webhooks/backoff.hpp"
#include "actors/http/webhooks/feed.hpp"
#include "actors/presence/online_users.hpp"

#include <deque>
#include <map>
#include <set>
#include <vector>

namespace jindou::actors::webhooks {

/// `user.onlinestatus`, from memory. What has failed is tried again beside what
/// is new, never in front of it. Only the entries of one user keep their order,
/// or a late "on line" would be the last word: a new one waits for the answer
/// to the user's last request, and takes along what has failed of that user.
class status_feed final : public feed {
public:
  /// Some 150,000 entries: all connections of a node may go at once.
  static constexpr std::size_t bytes_max = 16 << 20;
  static constexpr std::size_t batch_max = 1'000;

  explicit status_feed(const feed_services& services) : services_(services) {
    // nop
  }

  void add(const online_change& x);

  void step(bool stopping) override;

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
    /// What stands behind the uid.
    std::string rest;
    std::int64_t since_ms = 0;

    std::size_t bytes() const {
      return sizeof(entry) + uid.size() + rest.size();
    }
  };
  using batch = std::vector<entry>;

  batch take_fresh();
  void take_failed(const std::string& uid, batch& to);
  void retry();
  void post(batch entries, bool again);
  void on_response(batch entries, bool taken);
  void expire(std::int64_t now_ms);
  void forget(const entry& x, counter as);

  const feed_services& services_;
  std::deque<entry> fresh_;
  std::map<std::string, batch> failed_;
  /// Users of the requests in flight.
  std::set<std::string> posted_;
  /// Retries go round, so that one bad entry does not stop them all.
  std::string last_retried_;
  /// Entries by `since_ms`, for the lag.
  std::map<std::int64_t, std::size_t> times_;
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
  std::size_t in_flight_ = 0;
  bool retrying_ = false;
  backoff pause_;
  std::int64_t next_push_ms_ = 0;
  std::int64_t next_expiry_ms_ = 0;
};

} // namespace jindou::actors::webhooks
