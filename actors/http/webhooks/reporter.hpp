#pragma once

#include "actors/http/webhooks/hook_health.hpp"
#include "actors/http/webhooks/receiver_lists.hpp"
#include "actors/presence/online_users.hpp"
#include "actors/system_accounts.hpp"
#include "messages/pools/push.hpp"

namespace jindou::actors::webhooks {

class offline_feed;
class status_feed;

/// The groups as a start finds them, with the position of each hook that has
/// one.
using start_positions = std::map<hook, std::vector<log_cursor>>;

/// Runs the feeds of a node on a thread of their own.
class reporter {
public:
  /// Sets `services.run`; `services.post` may respond in any thread.
  reporter(feed_services services, const destinations& all,
           const start_positions& positions,
           std::shared_ptr<hook_health> health);
  ~reporter();

  /// Answers when each feed has `started`.
  void start(reply_ptr<void> done);

  /// Reads the log no further. Answers when what is in flight has ended and the
  /// positions are saved.
  void drain(reply_ptr<void> done);

  /// Those of the data source; null without one.
  std::shared_ptr<const system_accounts> accounts() const {
    return accounts_;
  }

  using online_fun = std::function<void(const online_change&)>;
  using unlogged_fun
    = std::function<void(std::shared_ptr<const push_content>, uid_parts)>;

  /// For any thread; they may outlive the reporter. Empty if their hook is off.
  online_fun online_listener() const;
  unlogged_fun unlogged_listener() const;

private:
  class inlet;

  template <class Feed, class... Args>
  Feed* add(hook which, const Args&... args);
  std::int64_t step();

  event_loop loop_;
  feed_services services_;
  std::shared_ptr<hook_health> health_;
  std::shared_ptr<system_accounts> accounts_;
  std::map<hook, std::unique_ptr<feed>> feeds_;
  offline_feed* offline_ = nullptr;
  status_feed* status_ = nullptr;
  reply_ptr<void> awaited_;
  bool stopping_ = false;
};

} // namespace jindou::actors::webhooks
